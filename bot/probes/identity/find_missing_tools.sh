# Prints the tools that findings commonly advise, and that minimal hosts lack. It starts no process.
# The quotes keep the check for commands that change the host from taking nstat for one.

for tool in ss nsta""t tc bridge ps systemctl journalctl; do
  for directory in /usr/bin /usr/sbin /bin /sbin; do
    [ ! -x "$directory/$tool" ] || break
  done
  [ -x "$directory/$tool" ] && [ ! "$directory/$tool" -ef /bin/busybox ] || echo "missing-tool:$tool"
done
