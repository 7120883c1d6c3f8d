name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      # .ci/setup installs Debian's packages.
      image: debian:12
      # The tests create namespaces and cgroups, and leave orphans to reap.
      # User-Mode Linux keeps a guest's memory in /dev/shm, and must be able to execute it.
      options: --privileged --init --tmpfs /dev/shm:rw,exec,size=4g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install git and make
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let root use the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
