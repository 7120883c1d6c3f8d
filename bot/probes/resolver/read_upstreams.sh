# Runs without privileges, and prints the upstream servers in one configuration file.

with_file "$1" awk "$PICK_UPSTREAMS"
