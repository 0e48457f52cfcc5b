#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: pg_rewind removes the changes that the source has never replayed.
# Observed: if the source's recovery ended before its target timeline began, the switch points in its history decrease.
# pg_rewind takes the first one as the fork, succeeds, and leaves the target with a table that the source lacks.
#   pg_rewind: no rewind required
#
# Needs micromamba, or PG_BIN. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
bin=${PG_BIN:-$work/pg/bin}
run() { unshare --user -- "$bin/$1" "${@:2}"; }
trap 'for data in first second restored; do [ ! -f "$work/$data/postmaster.pid" ] || stop "$work/$data"; done; rm -rf "$work"' EXIT
cd "$work"
[ -n "${PG_BIN:-}" ] || micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
start() { run pg_ctl -s -D "$1" -l "$1.log" -o "-k $work -c listen_addresses= -c fsync=off" start; }
stop() { run pg_ctl -s -D "$1" stop; }
sql() { run psql -h "$work" -U postgres -Atqc "$1"; }
promote() { touch "$1/standby.signal" && start "$1" && run pg_ctl -s -D "$1" promote; }

run initdb -D first -U postgres -A trust --no-sync >/dev/null
cp -a first restored
start first
sql 'CREATE TABLE abandoned ()'
stop first
cp -a first second
promote second
stop second

# The older copy aims at timeline 2, but is promoted before it gets there.
cp second/pg_wal/00000002.history restored/pg_wal
promote restored
grep . restored/pg_wal/00000003.history
[ -z "$(sql "SELECT to_regclass('abandoned')")" ]
stop restored

run pg_rewind --target-pgdata first --source-pgdata restored 2>&1 | grep 'no rewind required'
start first
[ "$(sql "SELECT to_regclass('abandoned')")" = abandoned ]
