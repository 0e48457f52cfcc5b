#!/bin/sh
# Checks a gateway with all features enabled for resource leaks under sustained load.
# Needs Linux and Debian's wrk. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch soak.GatewaySoakBenchmark "$@"
