#!/bin/sh
# Compares the time of `holdfast status` with that of `patronictl list`.
# Needs Linux, root and iproute2. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch failover.StatusBenchmark "$@"
