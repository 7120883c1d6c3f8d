# Lists Kubernetes Services and EndpointSlices with a kubeconfig of the host.

kubectl=
for tool in kubectl /usr/local/bin/kubectl /opt/bin/kubectl /var/lib/rancher/rke2/bin/kubectl; do
  ! command -v "$tool" >/dev/null || {
    kubectl=$tool
    break
  }
done
[ -n "$kubectl" ] || ! command -v /usr/local/bin/k3s >/dev/null || kubectl='/usr/local/bin/k3s kubectl'
[ -n "$kubectl" ] || {
  echo 'unasked this host has no kubectl'
  exit 0
}
reason='this host has no kubeconfig that can be read'
attempts_left=2 timeout_message='no answer within 2 s'
for file in /var/lib/kube-proxy/kubeconfig /var/lib/kube-proxy/kubeconfig.conf /etc/kubernetes/kube-proxy.conf \
  /var/lib/kube-router/kubeconfig /etc/kubernetes/kubelet.conf /etc/rancher/k3s/k3s.yaml /etc/rancher/rke2/rke2.yaml \
  /etc/kubernetes/admin.conf; do
  [ -r "$file" ] && [ $attempts_left -gt 0 ] && ! grep -qE '^ *(exec|auth-provider):' "$file" || continue
  attempts_left=$((attempts_left - 1))
  # Prints the API server's response, using the kubeconfig $file.
  # Arguments: path.
  query_api() {
    # shellcheck disable=SC2086 # split into words on purpose
    HOME=/nonexistent KUBECACHEDIR=/dev/null timeout 2 $kubectl --kubeconfig "$file" --request-timeout=2s \
      get --raw "$1" 2>&1
  }
  list=/apis/discovery.k8s.io/v1/endpointslices
  slices=$(query_api "$list?resourceVersion=0" | head -c "$MAX_LIST_BYTES")
  case $slices in
    '{"kind":"EndpointSliceList"'*) ;;
    *)
      reason="$file: ${slices:-$timeout_message}"
      continue
      ;;
  esac
  services=$(query_api '/api/v1/services?resourceVersion=0' | head -c "$MAX_LIST_BYTES")
  case $services in
    '{"kind":"ServiceList"'*) ;;
    *)
      reason="$file: ${services:-$timeout_message}"
      continue
      ;;
  esac
  printf 'asked %s\n%s\n%s\n' "$file" "$services" "$slices"
  exit 0
done
printf 'unasked %.300s\n' "$(printf '%s' "$reason" | tr '\n' ' ')"
