# Prints the network sysctls that the host's configuration files set at boot.

NAMED_KEY='(net[./]([^#;=]*[./])?[A-Za-z0-9_-]+|file-max)[[:space:]]*(=|$)'
# A glob in the last part of a name could match a secret, but secrets are not numbers.
NUMERIC_GLOB='[*?[][^./=]*=[-0-9[:space:]]*$'

# Prints a file's role, path and network settings.
print_file() {
  role=$1 path=$2
  [ -e "$path" ] && [ ! -d "$path" ] || return 0
  [ -r "$path" ] || {
    echo "$path: permission denied" >&2
    exit 1
  }
  printf '%s %s\n' "$role" "$path"
  [ ! -L "$path" ] || printf 'target %s\n' "$(readlink -f "$path")"
  [ -f "$path" ] || return 0
  echo "lines $(grep -ac . "$path")"
  # Some sysctls are secrets (tcp_fastopen_key, stable_secret), and their lines stay on the host.
  grep -anE "^[^#;=]*($NAMED_KEY|$NUMERIC_GLOB)" "$path" | grep -avE '^[^=]*(secret|_key)'
}
for directory in $DIRECTORIES; do for file in "$directory"/*.conf; do print_file drop-in "$file"; done; done
print_file conf /etc/sysctl.conf

if grep -sqiE "^ENABLED=[\"']?yes" /etc/ufw/ufw.conf; then
  file=$(grep -s '^IPT_SYSCTL=' /etc/default/ufw)
  file=${file##*IPT_SYSCTL=}
  file=${file#[\"\']}
  print_file ufw "${file%%[\"\' ]*}"
fi
for module in $MODULES; do
  [ ! -e "/sys/module/$module/initstate" ] || grep -sqE "^[[:space:]]*$module(_ipv4)?([[:space:]]|\$)" /etc/modules \
    /etc/modules-load.d/*.conf /usr/lib/modules-load.d/*.conf || echo "late $module"
done
[ ! -d /run/systemd/system ] || echo systemd
[ ! -w /etc/sysctl.d ] || echo writable
echo end
