#!/bin/sh
# Compares the cost of checking thousands of nodes per second in one health-service and in the Prometheus blackbox
# exporter. Needs Debian's nginx, wrk and prometheus-blackbox-exporter. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch probes.ProbesBenchmark "$@"
