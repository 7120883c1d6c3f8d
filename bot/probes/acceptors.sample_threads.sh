# Samples the threads of the processes that should accept from a nearly full queue.
# shellcheck disable=SC2086 # split into words on purpose

printf '%s' "$CARRY" | awk '
  $1 == "queued" { queued[$3] = 1 } $1 == "accepts" { delete queued[$2] }
  END { for (inode in queued) print "unowned", inode }'
# the known owners and their children: workers inherit the socket from their parent
family=$(list_processes | awk '
  BEGIN { n = split(ENVIRON["CARRY"], line, "\n")
    for (i = 1; i <= n; i++) { split(line[i], word); if (word[1] == "accepts") holder[word[3]] = 1 } }
  $1 in holder || $2 in holder { print "/proc/" $1 "/fd" }' | head -n 256)
[ -n "$family" ] || { echo none; exit 0; }
held=$(list_descriptors $family | awk '
  BEGIN { n = split(ENVIRON["CARRY"], line, "\n")
    for (i = 1; i <= n; i++) {
      split(line[i], word); if (word[1] == "accepts") queued["socket:[" word[2] "]"] = word[2]
    }
  }
  { count[$1]++ }
  $3 in queued && !(($1, $3) in told) && m < 32 { told[$1, $3] = 1; row[++m] = $1 " " queued[$3] }
  END { for (i = 1; i <= m; i++) { split(row[i], word); print "holds", row[i], count[word[1]] } }')
printf '%s\n' "$held"
files= own= groups=
set -- $held
while [ $# -ge 4 ]; do
  case $files in *" /proc/$2/task/"*) ;; *)
    files="$files $(echo "/proc/$2"/task/*/stat "/proc/$2"/task/*/wchan)"
    own="$own /proc/$2/limits /proc/$2/comm" groups="$groups /proc/$2/cgroup" ;;
  esac
  shift 4
done
grep -sH '' $own /dev/null | grep -E '^/proc/[0-9]+/(comm:|limits:Max open files)'
[ -z "$groups" ] || may_read files || groups=
throttled() { # the owner of a cgroup chooses the names below it
  [ -z "$groups" ] || grep -sH '' $groups | run_as_nobody "$COUNT_THROTTLED" | grep -xE 'throttled( [0-9]{1,19}){2}'
}
throttled
for look in 1 2 3; do
  echo "look $look"; grep -sH '' $files
  [ $look = 3 ] || sleep 0.2 || sleep 1
done
throttled
:
