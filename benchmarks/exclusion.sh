#!/bin/sh
# Measures how long a routing control that turns a region off takes to reach many gateways. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch regions.ExclusionBenchmark "$@"
