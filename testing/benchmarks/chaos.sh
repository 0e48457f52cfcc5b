#!/bin/sh
# Injects seeded random faults into three sites under load, and checks the history of acknowledged writes.
# Needs Linux, root, iproute2 and etcd. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch chaos.ChaosBenchmark "$@"
