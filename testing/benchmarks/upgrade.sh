#!/bin/sh
# Compares the copy time and the write pause of a blue-green major upgrade with those of an earlier commit, and the
# pause also with that of an offline pg_upgrade --link.
# Needs Linux, PgBouncer and two versions of PostgreSQL. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch upgrade.UpgradeBenchmark "$@"
