#!/bin/sh
# Checks whether a healthy but slow primary triggers a false failover.
# Needs Linux, root, iproute2 and vde2. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch disturbance.DisturbanceBenchmark "$@"
