# Prints the engines that are installed. It starts no process, so a host without them pays nothing.

[ ! -d /run/docker ] && [ ! -d /run/snap.docker ] || echo engines:docker
! command -v podman >/dev/null || echo engines:podman
