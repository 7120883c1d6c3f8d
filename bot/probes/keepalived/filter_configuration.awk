# Removes comments, secrets, scripts and virtual servers from a keepalived configuration.
#
# Removes comments, passwords and all lines that may contain secrets before the text leaves the host. Also removes
# virtual servers, which have nothing to do with VRRP.

  { sub(/^[ \t]+/, "") }
  /^[#!]/ || !NF { next }
  !depth && $1 ~ /^(virtual_server|real_server)/ { inside = 1 }
  { opened = gsub(/[{]/, "{"); closed = gsub(/[}]/, "}"); depth += opened - closed }
  inside { if (depth <= 0 && closed) { inside = 0; depth = 0 } next }
  $1 ~ /^(auth_pass|script|notify.*|smtp.*|misc_path|password)$/ { if (/[}]/) print "}"; next }
  { print substr($0, 1, 300) }
