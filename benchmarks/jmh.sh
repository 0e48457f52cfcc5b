#!/bin/sh
# Runs JMH microbenchmarks of the request and health check hot paths. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch hotpath.HotPathBenchmark "$@"
