#!/bin/sh
# Measures the write outage when one of three sites is killed or partitioned.
# Needs Linux, root, iproute2 and etcd. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch chaos.SiteLossBenchmark "$@"
