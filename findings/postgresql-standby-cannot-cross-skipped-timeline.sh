#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: a standby follows a promoted server whose timeline ID is not the next one, because the history file of that
# timeline names all its ancestors.
# Observed: the standby requests the history file of every ID in between, and never streams if one is missing.
#   could not receive timeline history file from the primary server: ERROR:  could not open file "pg_wal/00000002.history"
#
# Needs micromamba, or PG_BIN. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
bin=${PG_BIN:-$work/pg/bin}
run() { unshare --user -- "$bin/$1" "${@:2}"; }
trap 'for data in promoted standby; do run pg_ctl -s -D "$work/$data" -m immediate stop || true; done; rm -rf "$work"' EXIT
cd "$work"
[ -n "${PG_BIN:-}" ] || micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
start() { run pg_ctl -s -D "$1" -l "$1.log" -o "-k $work -p $2 -c listen_addresses= -c fsync=off" start; }

run initdb -D promoted -U postgres -A trust --no-sync >/dev/null
touch promoted/standby.signal
cp -a promoted standby
start promoted 5432
# A promotion takes the first ID that has no history file.
touch promoted/pg_wal/00000002.history
run pg_ctl -s -D promoted promote
rm promoted/pg_wal/00000002.history
[ -f promoted/pg_wal/00000003.history ]

echo "primary_conninfo = 'host=$work user=postgres'" >>standby/postgresql.conf
start standby 5433
sleep 3
grep -m1 'could not receive timeline history file.*00000002.history' standby.log
[ -z "$(run psql -h "$work" -U postgres -Atc "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming'")" ]
