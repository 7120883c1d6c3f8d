# Runs the declared checks. They form a pipeline, so they run at the same time but print one after the other.
# shellcheck disable=SC2154,SC2317 # set by declarations.sh; the parser calls on_check

# Prints a check's status and output as one line, or why it was refused.
# Arguments: user, seconds, command.
run_check() {
  check_user=$1 seconds=$2 check_path=$3
  check_program "$check_path" && choose_user "$check_user" || {
    printf 'refused %s\n' "$problem" | head -n 1
    return
  }
  shift 2
  # shellcheck disable=SC2086 # fixed words and numbers
  env -i PATH="$PATH" LC_ALL=C setsid sh -c "$SUPERVISE_CHECK" sh "$seconds" $become "$@" | awk "$REDUCE_CHECK"
} </dev/null 2>/dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-

# Runs a check, copies the results of earlier checks from its input, and prints its own.
# Arguments: name, user, seconds, command.
on_check() {
  name=$1
  shift
  result=$(run_check "$@")
  cat
  printf 'check %s %s\n' "$name" "$result"
}

set -f
cd / || exit
read_declarations checks </dev/null 2>/dev/null || printf 'error %s\n' "$problem"
