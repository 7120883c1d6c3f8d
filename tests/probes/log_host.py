"""Runs a log reader on a throwaway host, which has its own processes, network, /run and /var/log."""

import subprocess
from dataclasses import dataclass

from bot.probes.failing_flows.script import READ_LOGS
from tests.shells import SYSTEMS

PATIENT_READER = READ_LOGS + "MAX_READING_SECONDS=60 MAX_LISTING_SECONDS=60\n"
"""A busy machine can miss the usual limits."""
MASTER_LOG_LINE = "Sat Nov 21 15:20:25 2026: (VI_1) Entering MASTER STATE"

_PREPARE = r"""
for directory in /run /var/log /var/lib /srv; do mount -t tmpfs -o mode=755 tmpfs $directory; done
mkdir /run/bin; cd /
if [ "$HOST_SHELL" = busybox ]; then busybox --install -s /run/bin
else ln -s "$(command -v "$HOST_SHELL")" /run/bin/sh; ln -s "$(command -v "$HOST_AWK")" /run/bin/awk
fi
export NETDIAG_LIMITS=/run/limits
as_user() { local user=$1; shift; setpriv --reuid "$user" --regid "$user" --clear-groups "$@"; }
# write_log OWNER PATH [MESSAGE]: a log that only its owner can read
write_log() {
  mkdir -p "${2%/*}"
  printf '%(%F %T)T %s\n' -1 "${3:-too many connections}" >>"$2"
  chown "$1" "$2"; chmod 600 "$2"
}
# start_process USER NAME CODE: runs Python code under that name, and sets $pid
start_process() {
  read -r pid < <(as_user "$1" /usr/bin/python3 -c "import os, time
open('/proc/self/comm', 'w').write('$2')
$3
print(os.getpid(), flush=True); time.sleep(100)" 2>&1)
  [ "$pid" -gt 0 ]
}
"""


@dataclass(frozen=True)
class LogHost:
    shell: str

    def run(self, setup: str, script: str) -> str:
        """Run `setup` in bash as root, and return the output of `script`. It gets the variable `pid` of the setup."""
        program = f'{_PREPARE}{setup}\npid=${{pid:-}} PATH=/run/bin:$PATH /run/bin/sh -c "$1" 4>/dev/null | cat'
        namespaces = ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
        variables = {
            "PATH": "/usr/sbin:/usr/bin:/sbin:/bin",
            "HOST_SHELL": self.shell,
            "HOST_AWK": SYSTEMS[self.shell][1],
        }
        argv = [*namespaces, "bash", "-ec", program, "bash", script]
        result = subprocess.run(argv, env=variables, capture_output=True, text=True, timeout=120, check=False)
        assert result.returncode == 0, result.stderr
        return result.stdout
