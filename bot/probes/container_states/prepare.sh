# Precedes the script of `container_engine`: selects the engines, and discards the records that only that probe may write.
# shellcheck disable=SC2034 # read by that script

PLAN=$(eval "$FIND_ENGINES")
exec 4>/dev/null

# Podman is read only through a running container. Naming it makes it count as unread if all of root's have exited.
if command -v podman >/dev/null && grep -qs '"id"' /var/lib/containers/storage/overlay-containers/containers.json; then
  echo 'podman stored'
fi
