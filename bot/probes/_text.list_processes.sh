# Lists all processes.

list_processes() { # prints the pid of every process, that of its parent, and its start time
  grep -sH '' /proc/[0-9]*/stat | awk '
    { split($0, part, "/") }
    part[3] != pid { if (row != "") print pid, row; pid = part[3]; row = "" }
    sub(/.*\) /, "") { row = $2 " " $20 } # the last one counts: a name may have line breaks
    END { if (row != "") print pid, row }'
}
