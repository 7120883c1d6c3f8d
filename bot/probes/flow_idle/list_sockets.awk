# Prints "socket ADDRESS:PORT TIMER MILLISECONDS" for each established socket, with the time since a packet arrived.

# Returns a timer of the current row. ss omits one that is 0.
function read_timer(name) {
  return match($0, " " name ":[0-9]+") ? substr($0, RSTART + length(name) + 2) + 0 : 0
}

/^[^ \t]/ {
  local = $1 == "ESTAB" ? $4 : ""
  timer = match($0, /timer:[(][a-z]+/) ? substr($0, RSTART + 7, RLENGTH - 7) : "none"
}
local != "" && / cwnd:/ && printed++ < most {
  silence = read_timer("lastack")
  if (read_timer("lastrcv") < silence) silence = read_timer("lastrcv")
  printf "socket %s %s %.0f\n", local, timer, silence
}
