# Selects the network namespace $show_netns, or the host's own, and defines the functions that print a topic.
#
# Sets $within to the command prefix that enters the namespace, and $netns_file to the file through which it was found.
# shellcheck disable=SC2086,SC2154 # fixed words; set by find_members

within= netns_file=self
if [ -n "${show_netns:-}" ]; then
  find_members
  netns_file=$(printf '%s\n' "$members" | awk "$CHOOSE_NAMESPACES" - /proc/self/mountinfo | sed -n "s/^$show_netns //p")
  # With a descriptor, a process cannot redirect the commands by moving to another namespace.
  case $netns_file in /*) exec 7<"$netns_file" && within='nsenter --net=/proc/self/fd/7' ;; esac
  entered=$($within readlink /proc/self/ns/net) || exit
  [ "$entered" = "net:[$show_netns]" ] || {
    echo 'the network namespace no longer exists, or cannot be entered' >&2
    exit 1
  }
fi

# Runs a command, and indents the lines that could pass for ours: an alias or a comment can contain line breaks.
# Arguments: command.
quote_output() {
  {
    quoted_status=$({
      {
        "$@" 8>&- 9>&-
        echo $? >&8
      } | sed -E 's/^(=|unread|note|not-read|tool|failed) / &/' >&9
    } 8>&1)
  } 9>&1
  return "${quoted_status:-1}"
}

# Prints "= NAME", the output of a command in the namespace, and "unread REASON" if the command fails.
# Arguments: name, command.
print_part() {
  part=$1
  shift
  echo "= $part"
  if { error=$($within "$@" 2>&1 >&5 5>&-); } 5>&1; then
    [ -z "$error" ] || printf '%s\n' "$error" >&2
  else
    printf 'unread could not read the %s: %.200s\n' "$part" "${error:-exit status $?}" | head -n 1
  fi
}

# Prints the beginning of a command's output, and "= end" if that is all of it.
# Arguments: command.
print_limited() {
  {
    "$@"
    echo '= end'
  } | head -n "$MAX_OUTPUT_LINES" | head -c "$MAX_OUTPUT_BYTES"
}
