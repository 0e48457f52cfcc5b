#!/bin/sh
# Counts the requests that bad releases harm, for every strategy and defect, beside an earlier commit. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch release.BadReleaseBenchmark "$@"
