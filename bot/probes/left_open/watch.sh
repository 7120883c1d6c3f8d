# Prints the queues that nobody takes from, the nearly full descriptor tables, and the files of their processes.
# shellcheck disable=SC2086,SC2154 # split into words on purpose; prepare_unprivileged sets $unprivileged

# Succeeds if a process is using at least 85% of its descriptors.
# Arguments: limit, descriptors.
is_nearly_full() { [ $((100 * ($# - 1))) -ge $((85 * $1)) ]; }

selected= may_name_files=0
set -- $PLAN
while [ $# -ge 3 ]; do
  case $1 in
    recheck) ;;
    table)
      if is_nearly_full "$3" "/proc/$2/fd/"* && namespace=$(readlink "/proc/$2/ns/net"); then
        prepare_unprivileged
        ! is_allowed files >/dev/null || may_name_files=1
        selected="$selected$1 $2 $3 $namespace$RECORD_END"
      fi
      ;;
    *)
      case $1 in tcp | listeners) prepare_unprivileged ;; esac
      selected="$selected$1 $2 $3$RECORD_END"
      ;;
  esac
  shift 3
done
found=$(printf %s "$selected" | LIST_DESCRIPTORS=$LIST_DESCRIPTORS \
  awk -v unprivileged="${unprivileged-}" -v may_name_files="$may_name_files" "$WATCH") || exit
files=
while read -r word rest; do
  case $word in
    '') ;;
    process)
      files="$files /proc/$rest/stat /proc/$rest/cgroup"
      print_connection_limits "$rest" </dev/null
      ;;
    *) printf '%s %s\n' "$word" "$rest" ;;
  esac
done <<END
$found
END
[ -z "$files" ] || grep -sHE "$STAT_LINES"'|^[0-9]*:[^:]*:' $files
! has_record left-open || recheck_sockets
