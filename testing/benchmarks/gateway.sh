#!/bin/sh
# Compares the per-request overhead of the Holdfast gateway with Spring Cloud Gateway, HAProxy and nginx.
# Needs Debian's wrk. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch gateway.GatewayBenchmark "$@"
