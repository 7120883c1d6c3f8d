#!/bin/sh
# Installs netdiag from this checkout, or a new version of it. Run: sudo deploy/install.sh [MORE PACKAGES, such as mcp]
# Each version has a folder of its own, and /opt/netdiag is a link to the one in force. A bot that runs is left alone until
# it is restarted. If anything fails, the link stays as it is. To go back, set it to the folder before.
set -eu
umask 022
cd "$(dirname "$0")/.."
place=${PREFIX:-/opt/netdiag}
new=$place-$(sed -n 's/^__version__ = "\(.*\)"$/\1/p' bot/__init__.py)
[ "$(readlink "$place")" != "$new" ] || new=$new.again    # never replaced under a bot that runs

python=$(readlink -f "$(command -v python3)")
case ${PREFIX:+not for the unit}$python in
/root/* | /home/*)
    echo "the bot's unit sees no home directory, and so not $python. Use the system's: sudo env PATH=/usr/bin:/bin $0 $*" >&2
    exit 1 ;;
esac

python3 -m venv --clear "$new"
"$new/bin/pip" install --quiet --no-deps --require-hashes -r requirements.lock
"$new/bin/pip" install --quiet --no-deps .
[ $# = 0 ] || "$new/bin/pip" install --quiet "$@"
"$new/bin/pip" check
"$new/bin/netdiag" --version
ln -s "$new"/lib/python3*/site-packages/bot/_manual/docs "$new/manual"    # the unit names it

[ -L "$place" ] || [ ! -e "$place" ] || mv "$place" "$place-before"    # a folder, as netdiag 0.1.0 was installed
ln -sfnT "$new" "$place"
echo "$place is now $new. Restart the bot: systemctl restart netdiag"
