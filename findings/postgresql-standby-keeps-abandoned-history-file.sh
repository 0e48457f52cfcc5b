#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: a standby whose WAL is a prefix of its primary's follows that primary, or reports an error.
# Observed: if it has another server's history file for the primary's timeline ID, it keeps that file, although it has no
# WAL of that timeline. It waits for the switch point in the file, and logs no error. Deleting the file ends the wait.
#   restarted WAL streaming at 0/1000000 on timeline 1
#
# Needs micromamba, or PG_BIN. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
bin=${PG_BIN:-$work/pg/bin}
run() { unshare --user -- "$bin/$1" "${@:2}"; }
trap 'for data in failed primary standby; do [ ! -f "$work/$data/postmaster.pid" ] || stop "$work/$data"; done; rm -rf "$work"' EXIT
cd "$work"
[ -n "${PG_BIN:-}" ] || micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
start() { run pg_ctl -s -D "$1" -l "$1.log" -o "-k $work -p $2 -c listen_addresses= -c fsync=off" start; }
stop() { run pg_ctl -s -D "$1" stop; }
sql() { run psql -h "$work" -p "$1" -U postgres -Atqc "$2"; }
promote() { touch "$1/standby.signal" && start "$1" 5001 && run pg_ctl -s -D "$1" promote; }

run initdb -D failed -U postgres -A trust --no-sync >/dev/null
cp -a failed primary
cp -a failed standby
start failed 5001
sql 5001 'CREATE TABLE abandoned ()'
stop failed
promote failed
stop failed

# The standby had connected to the failed server just long enough to fetch this file.
cp failed/pg_wal/00000002.history standby/pg_wal
promote primary
sql 5001 'CREATE TABLE later ()'
touch standby/standby.signal
echo "primary_conninfo = 'host=$work port=5001 user=postgres'" >>standby/postgresql.conf
start standby 5002
sleep 10
grep -m1 'restarted WAL streaming .* on timeline 1' standby.log
[ "$(grep -cE 'ERROR|WARNING|FATAL' standby.log)" = 0 ]
[ -z "$(sql 5002 "SELECT to_regclass('later')")" ]

stop standby
rm standby/pg_wal/00000002.history
start standby 5002
sleep 10
[ "$(sql 5002 "SELECT to_regclass('later')")" = later ]
