#!/bin/sh
# Measures leases, failover time and idle store load with many PostgreSQL clusters. Linux only. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch fleet.FleetBenchmark "$@"
