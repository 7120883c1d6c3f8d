# Describes the command of an engine's client. It runs as the user of that process.
# shellcheck disable=SC2154 # set by the functions of `run_as_process`

read_arguments
make_absolute .
make_printable "$absolute"
printf '%s\n' "$printable" "$arguments" | awk "$READ_CLIENT"
