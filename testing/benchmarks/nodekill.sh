#!/bin/sh
# Measures the impact on clients when one of four nodes fails, through Holdfast and other proxies.
# Two of the proxies come from Debian packages. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch nodekill.NodeKillBenchmark "$@"
