# Prints the host's clock, and how the recent runs of each service in $unit_names and $container_ids ended.
#
# A history begins with "of NAME". It has no rows if it could not be read: neither systemd nor the engines keep the
# previous exit status once a service is running again, so it comes from the journal or the engine's events.
# shellcheck disable=SC2154 # set by other parts of the program: unit_names, container_ids, snap

# Prints "died TIME STATUS" for the last exits of a container.
# Arguments: "docker", "podman" or the uid of a rootless Podman; the container's ID.
print_exits() {
  engine=$1 id=$2
  case $engine in
    docker)
      # A connection to the socket would make systemd start the daemon.
      find_dockerd || return
      [ -z "$snap" ] || PATH=$PATH:/snap/bin
      timeout -s KILL "$WAIT_SECONDS" docker -H unix:///run/docker.sock events --since 1 --until 0s -f event=die \
        -f "container=$id" --format 'died {{.Time}} {{.Actor.Attributes.exitCode}}'
      ;;
    podman)
      # The type of the time differs between Podman 4 and 5.
      seconds='{{if eq (printf "%T" .Time) "int64"}}{{.Time}}{{else}}{{.Time.Unix}}{{end}}'
      timeout -s KILL "$WAIT_SECONDS" podman events --stream=false --since "${WINDOW_SECONDS}s" -f event=died \
        -f "container=$id" --format "died $seconds {{.ContainerExitCode}}"
      ;;
    *)
      timeout -s KILL "$WAIT_SECONDS" journalctl -q --no-pager -b -n "$MAX_EXITS" -o export \
        --output-fields=PODMAN_EXIT_CODE "_UID=$engine" PODMAN_EVENT=died "PODMAN_ID=$id" | awk "$PICK_EXITS"
      ;;
  esac
}

set -f
if may_read logs; then
  for unit in $unit_names; do
    printf 'of %s\n' "$unit"
    # Only systemd can write entries with this pid.
    timeout -s KILL "$WAIT_SECONDS" journalctl -q --no-pager -b -n "$MAX_LINES" -o short-unix _PID=1 "UNIT=$unit" \
      </dev/null 2>/dev/null | unit=$unit awk "$PICK_EVENTS"
  done
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $container_ids
  while [ $# -ge 2 ]; do
    echo "of $2"
    print_exits "$1" "$2" </dev/null 2>/dev/null | grep -xE 'died [0-9]{1,12} -?[0-9]{1,9}' | tail -n "$MAX_EXITS"
    shift 2
  done
fi
echo "now $(date +%s)"
