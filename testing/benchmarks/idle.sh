#!/bin/sh
# Measures the CPU time and memory of an idle installation, next to Patroni and an earlier commit.
# Needs Linux, root and iproute2. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch failover.IdleBenchmark "$@"
