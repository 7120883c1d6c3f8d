# Collects the lines that find_limits.awk reports.
pid {
  if (!classify(tolower(line = redact($0)))) next
  key = line
  gsub(/[^a-z]/, "", key)
  key = substr(key, length(key) - 19)
  if (key != newest_key) {
    older = newest
    older_source = newest_source
  }
  newest = $0
  newest_source = source
  newest_key = key
  next
}
!match($0 " ", /[0-9][0-9]:[0-9][0-9]:[0-9][0-9][^:]/) { next }
{
  clock = last_clock[source] = seconds_of_day(substr($0, RSTART, 8))
  date = last_date[source] = RSTART > 11 ? substr($0, RSTART - 11, 11) : substr($0, 1, RSTART - 1)
  text = /^[{]"log":/ ? substr($0, 9) : substr($0, RSTART + 8)
  is_new = age_by_minutes(clock) <= 6
  requests[source] += is_new
  # 503 is left out, because a standby answers health checks with it
  if (is_new && match($0, /(HTTP\/[0-9.]+"|[0-9]\/-?[0-9]+) 50[24] /)) {
    kind = "gateway"
    text = "HTTP " substr($0, RSTART + RLENGTH - 4, 3)
    if (read_haproxy_failure($0, failure)) {
      text = text " " failure["state"] " " failure["milliseconds"] " " failure["backend"] " " failure["server"]
    }
  } else if (source ~ /access/ || !(kind = classify(tolower(line = redact(text))))) {
    next
  }
  key = kind == "erring" ? line : ""
  gsub(/[0-9]+/, "", key)
  MATCH_KEY[++MATCHES] = kind " " source SUBSEP key
  MATCH_LOG[MATCHES] = source
  MATCH_TEXT[MATCHES] = text
  MATCH_CLOCK[MATCHES] = clock
  MATCH_DATE[MATCHES] = date
}
