files_of() { # patterns, net/NAME and pid/NAME among them; puts the paths into $files
  files= each= ofall=; set -f
  for file in $1; do
    case $file in
      net/*) each="$each $file" ;;
      pid/*) ofall="$ofall ${file#pid/}" ;;
      *) files="$files $file" ;;
    esac
  done
  [ -z "$each$ofall" ] || files="$files$(
    set -- $NETNS
    while [ $# -ge 3 ]; do printf " /proc/$2/%s" $each; shift 3; done
    set +f
    for file in $ofall; do printf " %s/$file" /proc/[0-9]*; done
  )"
  set +f
}
sizes() { # of every descriptor table, as lines of /proc/sizes: one by ls tells them with the namespaces
  if [ -n "$SIZES" ]; then printf '%s\n' "$SIZES"; else stat -c '/proc/sizes:%s %n' $(printf ' %s/fd' /proc/[0-9]*); fi
}
