"""Installs the Kubernetes programs and builds a node's root file system, once. Both are cached."""

import hashlib
import io
import json
import os
import shutil
import stat
import subprocess
import tarfile
from pathlib import Path

from tests.machines.roots import build_cached

VERSION = "1.34"
PROGRAMS = (*(f"kubernetes-{part}={VERSION}" for part in ("server", "node", "client")), "etcd")
PACKAGES = (
    "containerd", "runc", "containernetworking-plugins", "iptables", "nftables", "ipset", "ipvsadm", "conntrack",
    "openssh-server", "sudo", "procps", "iproute2", "kmod", "curl", "openssl", "netbase", "iputils-ping",
    "busybox-static", "nginx-light", "python3", "dnsmasq-base",
)  # fmt: skip
OPTIONS = (
    "--mode=root",
    "--variant=minbase",
    "--dpkgopt=force-unsafe-io",
    *(f"--dpkgopt=path-exclude=/usr/share/{directory}/*" for directory in ("man", "doc", "locale")),
    f"--include={','.join(sorted(PACKAGES))}",
)
NODE_ROOT_ID = 700_000
"""The user and group on this machine that are root on the node."""
IMAGE = "lab.invalid/empty:1"


def programs() -> Path:
    """The folder with etcd, kubeadm, kubectl and the Kubernetes daemons."""

    def build(target: Path) -> None:
        subprocess.run(["micromamba", "create", "-qy", "-p", target, "-c", "conda-forge", *PROGRAMS], check=True)

    return build_cached("kubernetes", " ".join(PROGRAMS), build) / "bin"


def node_root() -> Path:
    """Debian 12 with containerd and the one container image, owned by the node's range of user ids."""

    def build(target: Path) -> None:
        subprocess.run(["mmdebstrap", "--quiet", *OPTIONS, "bookworm", target], check=True)
        subprocess.run(["chroot", target, "useradd", "-m", "-s", "/bin/sh", "-p", "*", "netdiag"], check=True)
        for name in ("kubelet", "kubectl", "kube-proxy"):
            shutil.copy(programs() / name, target / "usr/bin")
        (target / "root/image.tar").write_bytes(_build_image((target / "usr/bin/busybox").read_bytes()))
        _shift_owners(target)

    return build_cached("kubernetes-node", " ".join((*OPTIONS, *PROGRAMS)), build)


def _build_image(busybox: bytes) -> bytes:
    """An image that needs no registry. It only sleeps, as the sandbox does; pods mount the node's /usr to do more."""
    layer = _pack({"busybox": busybox, "tmp/.keep": b""}, {name: f"usr/{name}" for name in ("bin", "lib", "lib64")})
    config = {
        "architecture": "amd64",
        "os": "linux",
        "config": {"Env": ["PATH=/usr/sbin:/usr/bin"], "Cmd": ["/busybox", "sleep", "1000d"]},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"]},
    }
    manifest = [{"Config": "config.json", "RepoTags": [IMAGE], "Layers": ["layer.tar"]}]
    documents = {"config.json": config, "manifest.json": manifest}
    return _pack({"layer.tar": layer} | {name: json.dumps(value).encode() for name, value in documents.items()}, {})


def _pack(files: dict[str, bytes], links: dict[str, str]) -> bytes:
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            entry.mode = 0o755
            archive.addfile(entry, io.BytesIO(content))
        for name, target in links.items():
            entry = tarfile.TarInfo(name)
            entry.type = tarfile.SYMTYPE
            entry.linkname = target
            archive.addfile(entry)
    return buffer.getvalue()


def _shift_owners(root: Path) -> None:
    descendants = (
        Path(directory, name) for directory, directories, files in os.walk(root) for name in (*directories, *files)
    )
    for path in (root, *descendants):
        original_stat = path.lstat()
        if original_stat.st_uid < NODE_ROOT_ID:  # a hard link may have been shifted already
            os.lchown(path, original_stat.st_uid + NODE_ROOT_ID, original_stat.st_gid + NODE_ROOT_ID)
            if not path.is_symlink():
                path.chmod(stat.S_IMODE(original_stat.st_mode))  # chown clears sudo's setuid bit
