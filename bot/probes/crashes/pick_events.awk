# Reads systemd's messages about $unit, and prints those about the end of a run as "EVENT TIME [DETAIL]".
#
# The columns are the time, the host, "systemd[1]:", "UNIT:" and the message.

$4 != ENVIRON["unit"] ":" || $1 !~ /^[0-9]+[.][0-9]+$/ { next }
{ start = $5 " " $6 " " $7 }
start ~ /^(Main|Control) process exited,$/ && match($9, /^status=[0-9]+/) {
  print ($8 == "code=exited," ? "status" : "signal"), $1, substr($9, 8, RLENGTH - 7)
}
start == "Failed with result" && $8 ~ /^.[a-z-]+.[.]$/ { print "failed", $1, substr($8, 2, length($8) - 3) }
start == "Service reached runtime" { print "expired", $1 }
start == "Scheduled restart job," { print "restarted", $1 }
