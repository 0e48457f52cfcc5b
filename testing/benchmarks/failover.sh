#!/bin/sh
# Measures the write outage of a PostgreSQL cluster that loses its primary.
# Needs Linux, root and iproute2. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch failover.FailoverBenchmark "$@"
