# The gate's checks of declared scripts. The change library repeats them under the lock, just before a script starts.
# shellcheck disable=SC2154,SC2317 # set by declarations.sh; the parser calls on_script and on_call

# Refuses the request unless the script is declared and may run.
# Arguments: netdiag-script, run or rollback, name, arguments.
gate_check_script() {
  shift
  gate_problem=$(
    # Succeeds if the program may run.
    # Arguments: user, seconds, command.
    on_call() {
      call_user=$1 call_program=$3
      check_program "$call_program" && choose_user "$call_user"
    }
    read_declarations "$@" || {
      printf '%s' "$problem"
      exit 1
    }
  ) || gate_refuse "$gate_problem"
}

# Prints a rule for each declared script, so that `netdiag doctor` does not call the host read-only.
gate_list_scripts() {
  # Prints the script's rule.
  # Arguments: name.
  on_script() { echo "allow script.run host $1"; }
  read_declarations scripts || :
}
