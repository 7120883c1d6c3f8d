# Prints the service manager.

if [ -d /run/systemd/system ]; then
  echo services:systemd
elif [ -d /run/openrc ]; then
  echo services:openrc
elif [ -d /etc/init.d ]; then
  echo services:sysv
else
  echo services:none
fi
