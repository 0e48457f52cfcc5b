#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: when WAL replay on a standby waits for a relation lock, pg_blocking_pids() of the startup process names the
# session that holds it, as it does for any other process whose wait_event_type is Lock.
# Observed: it returns an empty array. Only pg_locks shows the holder.
#   wait=Lock/relation pg_blocking_pids={} holders_in_pg_locks=1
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
start primary 5501
sql 5501 'CREATE TABLE orders (id int)'
pg pg_basebackup -D standby -h "$work" -p 5501 -U postgres -R -c fast --no-sync
start standby 5502

sql 5502 'BEGIN; TABLE orders; SELECT pg_sleep(20)' &>/dev/null &
await 5502 "SELECT count(*) = 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
sql 5501 'ALTER TABLE orders ADD note text'
await 5502 "SELECT wait_event_type = 'Lock' FROM pg_stat_activity WHERE backend_type = 'startup'"

seen=$(sql 5502 "SELECT format('wait=%s/%s pg_blocking_pids=%s holders_in_pg_locks=%s', wait_event_type, wait_event,
    pg_blocking_pids(pid),
    (SELECT count(*) FROM pg_locks wanted JOIN pg_locks held USING (database, relation)
      WHERE wanted.pid = startup.pid AND NOT wanted.granted AND held.granted))
  FROM pg_stat_activity startup WHERE backend_type = 'startup'")
pg postgres --version
echo "$seen"
[ "$seen" = 'wait=Lock/relation pg_blocking_pids={} holders_in_pg_locks=1' ]
