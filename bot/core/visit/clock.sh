# Functions that read the monotonic clock and wait for the next sample.

# shellcheck disable=SC2034 # read by other parts of the program: nl
nl='
'

# Sets $up to the uptime in seconds, and $cs to the same in centiseconds.
# The 1 before the fraction keeps 08 and 09 from being read as octal.
now() {
  read -r up rest </proc/uptime
  up_frac=${up#*.}
  cs=$((${up%.*} * 100 + 1$up_frac - 100))
}

# Sleeps until a sample is due, and sets $last.
# Arguments: centiseconds after $began, minimum centiseconds after $last.
# shellcheck disable=SC2154 # set by other parts of the program: began
wait_until() {
  sample_offset=$1 sample_min_gap=$2
  now
  due=$((began + sample_offset))
  [ $due -ge $((last + sample_min_gap)) ] || due=$((last + sample_min_gap))
  left=$((due - cs))
  if [ $left -gt 0 ]; then
    # Adding 100 pads the fraction to two digits. Some versions of sleep take only whole seconds.
    frac=$((left % 100 + 100))
    sleep $((left / 100)).${frac#1} || sleep $((left / 100 + 1))
  fi
  now
  last=$cs
}
