#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: once sync_replication_slots is off, a standby's copy of a slot can be dropped like any other slot.
# Observed: the copy of a slot that the primary has dropped stays, and pg_drop_replication_slot says that it is being
# synchronized. It goes only when synchronization is turned on again.
#   off: slots=1 ERROR:  cannot drop replication slot "orders"
#   on again: slots=0
#
# Needs micromamba, and user namespaces when run as root. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
as_user=()
[ "$(id -u)" != 0 ] || as_user=(unshare --user --)
pg() { "${as_user[@]}" "$work/pg/bin/$1" "${@:2}"; }
sql() { pg psql -XAtq -h "$work" -p "$1" -U postgres -c "$2"; }
await() {
  for _ in $(seq 100); do
    [ "$(sql "$1" "$2")" != t ] || return 0
    sleep 0.1
  done
  echo "Timed out waiting for: $2" >&2
  return 1
}
start() { pg pg_ctl -s -D "$1" -l "$1.log" -o "-p $2 -k $work -c listen_addresses=" start; }
trap 'for data in standby primary; do pg pg_ctl -s -D "$work/$data" -m immediate stop || true; done; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
pg initdb -D primary -U postgres -A trust --no-sync >/dev/null
echo 'wal_level = logical' >>primary/postgresql.conf
start primary 5501
pg pg_basebackup -D standby -d "host=$work port=5501 user=postgres dbname=postgres" -R -C -S standby -c fast --no-sync
echo 'hot_standby_feedback = on' >>standby/postgresql.conf
start standby 5502
synchronize() {
  sql 5502 "ALTER SYSTEM SET sync_replication_slots = $1"
  sql 5502 'SELECT pg_reload_conf()' >/dev/null
  await 5502 "SELECT (count(*) = 1) = '$1' FROM pg_stat_activity WHERE backend_type = 'slotsync worker'"
}

sql 5501 "SELECT FROM pg_create_logical_replication_slot('orders', 'pgoutput', failover => true)"
synchronize on
await 5502 'SELECT count(*) = 1 FROM pg_replication_slots WHERE synced AND NOT temporary'
synchronize off
sql 5501 "SELECT FROM pg_drop_replication_slot('orders')"
error=$(sql 5502 "SELECT pg_drop_replication_slot('orders')" 2>&1 | sed -n 1p || true)
off="slots=$(sql 5502 'SELECT count(*) FROM pg_replication_slots') $error"
synchronize on
await 5502 'SELECT count(*) = 0 FROM pg_replication_slots'

pg postgres --version
echo "off: $off"
echo "on again: slots=0"
[ "$off" = 'slots=1 ERROR:  cannot drop replication slot "orders"' ]
