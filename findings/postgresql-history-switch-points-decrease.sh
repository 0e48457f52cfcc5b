#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: the switch points in a timeline history file increase, and its last line names the timeline on which
# recovery stopped.
# Observed: if recovery follows timeline 2 but reaches its target while still on timeline 1, the new history file names
# timeline 2 as the parent, with a switch point before the one at which timeline 2 began. A parser that reads each line
# as "this timeline is valid up to here" therefore accepts WAL of timeline 1 that the new timeline never had.
#   parents=1,2 second_switch_point_is_lower=t
#
# Needs micromamba, and user namespaces when run as root. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
as_user=()
[ "$(id -u)" != 0 ] || as_user=(unshare --user --)
pg() { "${as_user[@]}" "$work/pg/bin/$1" "${@:2}"; }
sql() { pg psql -XAtq -h "$work" -U postgres -c "$1"; }
await() {
  for _ in $(seq 300); do
    [ "$(sql "$1")" != t ] || return 0
    sleep 0.1
  done
  echo "Timed out waiting for: $1" >&2
  return 1
}
start() { pg pg_ctl -s -D "$1" -l "$1.log" -o "-k $work -c listen_addresses= ${2-}" start; }
archive_and_stop() {
  sql 'SELECT pg_switch_wal()' >/dev/null
  await "SELECT count(*) = 0 FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"
  pg pg_ctl -s -D "$1" stop
}
recover() {
  cp -a backup "$1"
  touch "$1/recovery.signal"
  start "$1" "-c recovery_target_name=$2 -c recovery_target_action=promote"
  await 'SELECT NOT pg_is_in_recovery()'
}
trap 'for data in original first second; do pg pg_ctl -s -D "$work/$data" -m immediate stop 2>/dev/null || true; done; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
mkdir archive
pg initdb -D original -U postgres -A trust --no-sync >/dev/null
cat >>original/postgresql.conf <<END
archive_mode = on
archive_command = 'cp %p $work/archive/%f'
restore_command = 'cp $work/archive/%f %p'
END
start original
pg pg_basebackup -D backup -h "$work" -U postgres -c fast --no-sync
for name in early late; do
  sql "CREATE TABLE $name (); SELECT pg_create_restore_point('$name')" >/dev/null
done
archive_and_stop original
recover first late
archive_and_stop first
recover second early

read -r -d '' parent1 lsn1 parent2 lsn2 < <(awk 'NF { print $1, $2 }' second/pg_wal/00000003.history) || true
seen="parents=$parent1,$parent2 second_switch_point_is_lower=$(sql "SELECT '$lsn2'::pg_lsn < '$lsn1'")"
echo "$seen"
[ "$seen" = 'parents=1,2 second_switch_point_is_lower=t' ]
