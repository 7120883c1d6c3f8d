# Runs without privileges, and prints the networks that kube-proxy's command line or configuration file excludes.
# shellcheck disable=SC2154 # set by the file functions: restored

read_arguments
option_values --ipvs-exclude-cidrs | tr ',' '\n'
restore_line_breaks "$(option_values --config | tail -n 1)"
[ -z "$restored" ] || with_file "$restored" head -c 1000000 |
  sed -n '/excludeCIDRs:/,/^ *[A-Za-z]*:.*/p; s/.*excludeCIDRs: *\[\(.*\)\].*/\1/p' | tr ',' '\n' | tr -d '" -'
