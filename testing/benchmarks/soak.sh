#!/bin/sh
# Checks an installation for resource leaks during repeated failovers, backups and deployments.
# Needs Linux and pgBackRest. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch soak.SoakBenchmark "$@"
