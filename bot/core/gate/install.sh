# Installs, upgrades or removes the gate. The generated function `unpack` writes its files into the current directory.

set -eu; umask 022; PATH=/usr/sbin:/usr/bin:/sbin:/bin
home=/home/$LOGIN sudoers=/etc/sudoers.d/netdiag-gate marker='netdiag gate' changed=
fail() { echo "netdiag gate: $1" >&2; exit 1; }
put() { # file, mode, text; a name with a dot is ignored by sudo until it has been checked
  [ ! -f "$1" ] || [ -L "$1" ] || [ "$(cat "$1")" != "$3" ] || return 0
  rm -f "$1.new"; printf '%s\n' "$3" >"$1.new"; chmod "$2" "$1.new"
  [ "$1" != $sudoers ] || visudo -qcf "$1.new" || { rm -f "$1.new"; fail "sudo rejects the rule"; }
  mv -f "$1.new" "$1"; changed=yes
}
checksums() ( cd "$1" && cksum ./* ./*/* || : ) 2>/dev/null # minimal hosts have no diff
revision() { cat "$DIR/$1/security-revision" 2>/dev/null || echo 0; }
[ "$(id -u)" = 0 ] || fail 'run this as root'
account=$(grep "^$LOGIN:" /etc/passwd) || ! id "$LOGIN" >/dev/null 2>&1 || fail "$LOGIN is not a local user"
# The installer replaces the user's keys, so it must never take over a person's account or the bot's own.
own_key=; for file in "$home"/.ssh/id_*; do [ ! -e "$file" ] || own_key=yes; done
case $own_key$account in '' | *":$marker:$home:"* | netdiag:*":$home:"*) ;; *)
  fail "the user $LOGIN already exists for another purpose: choose a new one with netdiag gate script --user" ;;
esac
[ -n "$account" ] || [ ! -e "$home" ] || fail "$home already exists: remove it, or choose another --user"

case ${1:-install} in
  install)
    command -v visudo >/dev/null || fail 'install sudo first'
    if [ -n "$account" ]; then :
    elif command -v useradd >/dev/null; then useradd --system -M -d "$home" -s /bin/sh -c "$marker" -p '*' "$LOGIN"
    else adduser -S -H -h "$home" -s /bin/sh -g "$marker" "$LOGIN"; echo "$LOGIN:*" | chpasswd -e >/dev/null
    fi
    rm -rf "$DIR/new"; mkdir -p "$DIR/new/probes" "$DIR/new/scripts" "${LIMITS%/*}" "$home"
    (cd "$DIR/new"; unpack)
    if [ "$(checksums "$DIR/new")" = "$(checksums "$DIR/current")" ]; then rm -r "$DIR/new"
    else
      # The previous release stays, so that a bot that has not been upgraded yet keeps working.
      [ ! -d "$DIR/current" ] || { rm -rf "$DIR/previous"; mv "$DIR/current" "$DIR/previous"; }
      mv "$DIR/new" "$DIR/current"; changed=yes
    fi
    # The key can name any installed probe, so those with a known vulnerability must not wait for `prune`.
    if [ -d "$DIR/previous/probes" ] && [ "$(revision previous)" -lt "$(revision current)" ]; then
      rm -r "$DIR/previous/probes"; changed=yes
    fi
    put "$DIR/gate" 755 "$(cat "$DIR/current/gate")"
    [ -e "$LIMITS" ] || [ -L "$LIMITS" ] || put "$LIMITS" 644 "$FIRST_LIMITS"
    put $sudoers 440 "$LOGIN ALL=(root) NOPASSWD: $DIR/gate \"\""
    # The home directory belongs to root, so that the user cannot change what its key may do.
    chown -hR 0:0 "$home"; chmod 755 "$home"; [ ! -L "$home/.ssh" ] || rm "$home/.ssh"
    mkdir -p "$home/.ssh"; chmod 755 "$home/.ssh"; rm -f "$home/.ssh/authorized_keys2"
    put "$home/.ssh/authorized_keys" 644 "$AUTHORIZED_KEYS"
    if [ -n "$(find "$DIR" "$home/.ssh" $sudoers ! -type l \( ! -user 0 -o -perm /022 \))" ]; then
      chown -hR 0:0 "$DIR" $sudoers; chmod -R go-w "$DIR" "$home/.ssh" $sudoers; changed=yes
    fi
    ! command -v restorecon >/dev/null || restorecon -R "$home" "$DIR"
    if [ "$(cat /etc/sudoers.d/netdiag 2>/dev/null)" = "$LOGIN $ROOT_RULE" ]; then rm /etc/sudoers.d/netdiag; changed=yes; fi
    ;;
  prune) [ ! -d "$DIR/previous" ] || { rm -r "$DIR/previous"; changed=yes; } ;;
  uninstall)
    [ ! -d "$DIR" ] || changed=yes
    ! grep -qsF "$DIR/gate" "$home/.ssh/authorized_keys" || rm "$home/.ssh/authorized_keys"
    rm -rf $sudoers "$DIR"
    case $account in *":$marker:"*)
      if command -v userdel >/dev/null; then userdel -f "$LOGIN"; else deluser "$LOGIN"; fi; rm -rf "$home" ;;
    esac
    ;;
  *) fail 'usage: sh FILE [install | prune | uninstall]' ;;
esac
if [ -n "$changed" ]; then echo 'netdiag gate: changed'; else echo 'netdiag gate: up to date'; fi
