#!/bin/sh
# Measures how long the gateway takes to load 10,000 routes to 20,000 nodes, and to apply one change.
# Needs Debian's nginx. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch routes.RoutesBenchmark "$@"
