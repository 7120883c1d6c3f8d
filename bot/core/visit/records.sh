# Functions that read the records in $CARRY. A key is a record's name, optionally followed by its first fields.

RECORD_END='
'

# Succeeds if a record begins with the key.
# Arguments: key.
has_record() {
  case $RECORD_END$CARRY$RECORD_END in *"$RECORD_END$1 "* | *"$RECORD_END$1$RECORD_END"*) return 0 ;; esac
  return 1
}

# Succeeds if at most a quarter of the room for records is used. Optional records must not displace necessary ones.
has_room_for_records() {
  [ "${#CARRY}" -le 16000 ]
}

# Runs a command for each record that begins with the key, with the remaining fields as its arguments. Globbing is off
# during the command, and on afterwards.
# Arguments: key, command.
for_each_record() {
  has_record "$1" || return 0
  set -f
  IFS=$RECORD_END
  for record in $CARRY; do
    unset IFS
    # shellcheck disable=SC2086 # split into fields on purpose
    case $record in "$1" | "$1 "*) "$2" ${record#"$1"} ;; esac
  done
  set +f
}
