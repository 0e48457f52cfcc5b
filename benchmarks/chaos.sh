#!/bin/sh
# Injects seeded random faults into three sites under load, and checks the history of acknowledged writes.
# Needs Linux, root, iproute2 and etcd. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
# The load is light, and C2 would take CPU time away from the sites.
export JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
launch chaos.ChaosBenchmark "$@"
