# Prints each declared script: its declaration, and either its SHA-256 values or why it may not run.
# shellcheck disable=SC2154,SC2317 # set by declarations.sh; the parser calls on_script

# Prints a "sha256" line for each part, or fails and sets $problem.
# Arguments: program, rollback program, declaration.
print_digests() {
  script_program=$1 rollback_program=$2 declaration=$3
  hash_program "$script_program" && echo "sha256 command $digest" || return
  [ -z "$rollback_program" ] || { hash_program "$rollback_program" && echo "sha256 rollback $digest"; } || return
  hash_text "$declaration" && echo "sha256 declaration $digest"
}

# Prints a declaration with its digests, or why it was refused.
# Arguments: name, user, program, rollback program, declaration.
on_script() {
  script_name=$1 script_user=$2 script_program=$3 rollback_program=$4 declaration=$5
  printf 'script %s\n%s\n' "$script_name" "$declaration"
  choose_user "$script_user" && print_digests "$script_program" "$rollback_program" "$declaration" ||
    printf 'refused %s\n' "$problem" | head -n 1
}

set -f
read_declarations scripts 2>/dev/null || printf 'error %s\n' "$problem"
