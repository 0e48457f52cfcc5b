#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: recovery to a time before a DROP DATABASE began brings the database back.
# Observed: recovery stops only at the first commit after the target. If that is the commit of the DROP DATABASE, the
# database has already been marked as invalid and its files removed, and recovery reports no error. An LSN target at
# the same moment keeps the database.
#   time: datconnlimit=-2 files=f
#   lsn: datconnlimit=-1 files=t
#
# Needs micromamba, and user namespaces when run as root. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
as_user=()
[ "$(id -u)" != 0 ] || as_user=(unshare --user --)
pg() { "${as_user[@]}" "$work/pg/bin/$1" "${@:2}"; }
sql() { pg psql -XAtq -h "$work" -U postgres -c "$1"; }
await() {
  for _ in $(seq 600); do
    [ "$(sql "$1")" != t ] || return 0
    sleep 0.1
  done
  echo "Timed out waiting for: $1" >&2
  return 1
}
start() { pg pg_ctl -s -D "$1" -l "$1.log" -o "-k $work -c listen_addresses= ${2-}" start; }
recover() {
  cp -a backup "$1"
  touch "$1/recovery.signal"
  echo "recovery_target_$1 = '$2'" >>"$1/postgresql.conf"
  start "$1" "-c archive_mode=off -c recovery_target_action=promote"
  await 'SELECT NOT pg_is_in_recovery()'
  sql "SELECT format('$1: datconnlimit=%s files=%s', datconnlimit, pg_stat_file('base/' || oid, true) IS DISTINCT FROM NULL)
    FROM pg_database WHERE datname = 'shop'"
  pg pg_ctl -s -D "$1" stop
}
trap 'for data in original time lsn; do pg pg_ctl -s -D "$work/$data" -m immediate stop 2>/dev/null || true; done; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
mkdir archive
pg initdb -D original -U postgres -A trust --no-sync >/dev/null
cat >>original/postgresql.conf <<END
autovacuum = off
archive_mode = on
archive_command = 'cp %p $work/archive/%f'
restore_command = 'cp $work/archive/%f %p'
recovery_target_inclusive = off
END
start original
pg pg_basebackup -D backup -h "$work" -U postgres -c fast --no-sync
sql 'CREATE DATABASE shop'
IFS='|' read -r moment lsn < <(sql 'SELECT now(), pg_current_wal_insert_lsn()')
sql 'DROP DATABASE shop'
sql 'SELECT pg_switch_wal()' >/dev/null
await "SELECT count(*) = 0 FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"
pg pg_ctl -s -D original stop

seen=$(recover time "$moment" && recover lsn "$lsn")
echo "$seen"
[ "$seen" = $'time: datconnlimit=-2 files=f\nlsn: datconnlimit=-1 files=t' ]
