#!/bin/sh
# Runs a seeded random history of writes, backups, restores and faults, and checks it against an independent ledger.
# Needs Linux, root, PostgreSQL, pgBackRest and libfaketime. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch recovery.RecoveryHistoryBenchmark "$@"
