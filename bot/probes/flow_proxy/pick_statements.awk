# Reduces HAProxy's configuration to its sections, ports, servers and `timeout server`. The rest may hold secrets.

FNR == 1 {
  # a colon ends the name in the output
  file = FILENAME
  gsub(/[\001-\037\177:]/, "?", file)
}
{
  sub(/#.*/, "")
  statement = ""
}
$1 ~ /^(global|defaults|peers|resolvers|ring|log-forward|use_backend|server-template|[.]if)$/ { statement = $1 }
$1 ~ /^(frontend|backend|listen|bind|default_backend)$/ { statement = $1 " " $2 }
$1 == "server" || ($1 == "timeout" && $2 == "server") { statement = $1 " " $2 " " $3 }
statement != "" { print file ":" FNR ":" substr(statement, 1, 300) }
