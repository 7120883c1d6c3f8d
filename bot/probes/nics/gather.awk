# Selects the NICs that are dropping packets or running at a low speed. The first sample only carries a baseline.

# Requests the name of each selected NIC.
function nics(   k, line, path, part, name, driver_of, lost, softnet_events, word, has_baseline, before, slow,
    drops, fifo_errors, squeezes) {
  for (path in ROWS) {
    if (path ~ /^\/sys\/class\/net\/[^\/]+\/device\/uevent$/ && split(path, part, "/")) {
      name = part[5]
      for (k = 1; k <= ROWS[path]; k++) {
        if (ROW[path, k] ~ /^DRIVER=/) driver_of[name] = substr(ROW[path, k], 8)
      }
    }
  }
  for (k = 1; k <= ROWS["/proc/net/dev"]; k++) {
    line = ROW["/proc/net/dev", k]
    sub(/:/, " ", line)
    split(line, word)
    name = word[1]
    drops = word[5]
    fifo_errors = word[6]
    if (name in driver_of) lost[name] = low_digits(drops) + low_digits(fifo_errors)
  }
  path = "/proc/net/softnet_stat"
  for (k = 1; k <= ROWS[path]; k++) {
    if (!split(ROW[path, k], word)) continue
    drops = word[2]
    squeezes = word[3]
    softnet_events += nics_hexadecimal(drops) + nics_hexadecimal(squeezes)
  }
  if (SAMPLE == 1) {
    carry("nic all " softnet_events + 0)
    for (name in driver_of) {
      if (lost[name] || nics_is_slow(name, driver_of[name])) {
        carry("nic " name " " lost[name] + 0 " " nics_is_slow(name, driver_of[name]))
      }
    }
    return
  }
  has_baseline = index_records("nic", before, slow)
  for (name in driver_of) {
    if (!has_baseline || slow[name] || lost[name] - before[name] >= NICS_MIN_DROPS ||
        softnet_events - before["all"] >= NICS_MIN_DROPS) {
      ask(name)
    }
  }
}

# Returns whether a link is slower than is usual for its driver.
function nics_is_slow(name, driver,   directory, speed) {
  directory = "/sys/class/net/" name
  if (ROW[directory "/carrier", 1] != 1) return 0
  directory = directory "/device/net/" name
  speed = ROW[directory "/speed", 1] + 0
  if (ROW[directory "/duplex", 1] == "half" || speed > 0 && speed <= 100) return 1
  return speed == 1000 && driver ~ /^(ixgbe|i40e|ice|mlx[45]_core|bnx2x|bnxt_en|qede|cxgb4|sfc|be2net|atlantic)$/
}

# Returns the value of a hexadecimal number.
function nics_hexadecimal(text,   k, value) {
  if (text !~ /[^0]/) return 0
  for (k = 1; k <= length(text); k++) value = 16 * value + index("123456789abcdef", substr(text, k, 1))
  return value
}
