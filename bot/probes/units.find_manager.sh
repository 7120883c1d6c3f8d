# Prints the service manager and, without systemd, the services that have a pid file.
#
# Without systemd, services are known by their pid files.

if [ -d /run/systemd/system ]; then manager=systemd
elif [ -d /run/openrc ]; then manager=openrc
elif [ -d /etc/init.d ]; then manager=sysv
else manager=none
fi
echo "services:$manager"
[ $manager = systemd ] || for file in /run/*.pid /run/*/*.pid; do
  pid=; [ ! -f "$file" ] || read -r pid rest <"$file" # php-fpm writes no newline, which makes read fail
  [ -n "$pid" ] || continue
  name=${file##*/}; name=${name%.pid}; up=${file%/*}
  for name in "$name" "${name%d}" "${up##*/}"; do
    if [ -n "$name" ] && [ -f "/etc/init.d/$name" ] && [ -x "/etc/init.d/$name" ]; then
      printf 'services:%s %.20s\n' "$name" "$pid"; break
    fi
  done
done
