# Functions that read the monotonic clock and wait for the next sample.

# shellcheck disable=SC2034 # read by other parts of the program: nl
nl='
'
now() { read -r up rest </proc/uptime; up_frac=${up#*.}; cs=$(( ${up%.*} * 100 + 1$up_frac - 100 )); }
# shellcheck disable=SC2154 # set by other parts of the program: began
wait_until() {
  now; due=$(( began + $1 )); [ $due -ge $(( last + $2 )) ] || due=$(( last + $2 )); left=$(( due - cs ))
  if [ $left -gt 0 ]; then
    frac=$(( left % 100 + 100 )); sleep $(( left / 100 )).${frac#1} || sleep $(( left / 100 + 1 ))
  fi
  now; last=$cs
}
