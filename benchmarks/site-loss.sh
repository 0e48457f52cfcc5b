#!/bin/sh
# Measures the write outage when one of three sites is killed or partitioned.
# Needs Linux, root, iproute2 and etcd. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
# The load is light, and C2 would take CPU time away from the sites.
export JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
launch chaos.SiteLossBenchmark "$@"
