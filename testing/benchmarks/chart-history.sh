#!/bin/sh
# Runs a random history of Helm and kubectl commands against a database of the chart, while clients write. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch chart.ChartHistoryBenchmark "$@"
