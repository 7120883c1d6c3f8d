# Prints how the CRI can be reached, and the processes that ignore SIGTERM because they are PID 1 of a container.

# Docker has a containerd without a CRI, so the sockets that exist only for Kubernetes come first.
for socket in /run/k3s/containerd/containerd.sock /run/k0s/containerd.sock \
  /var/snap/microk8s/common/run/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock /run/containerd/containerd.sock; do
  [ ! -S $socket ] || {
    echo "socket $socket"
    break
  }
done
for crictl in /usr/bin/crictl /usr/local/bin/crictl /opt/bin/crictl /var/lib/rancher/rke2/bin/crictl; do
  [ ! -x $crictl ] || {
    echo "client $crictl"
    break
  }
done
! curl --version 2>/dev/null | grep -q HTTP2 || echo "client curl"
# SIGTERM is the third bit of the fourth hexadecimal digit from the right.
grep -sHE '^(NSpid|SigBlk|SigCgt):' /proc/[0-9]*/status | awk '
  /NSpid/ {
    ignores_sigterm = NF > 2 && $NF == 1
    pid = $2
  }
  /Sig/ && $2 ~ /[4-7c-f]...$/ { ignores_sigterm = 0 }
  /SigCgt/ && ignores_sigterm { print "deaf", pid }'
