#!/bin/sh
# Runs random schedules of node faults against Holdfast and HAProxy at the same time. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch nodefaults.NodeFaultsBenchmark "$@"
