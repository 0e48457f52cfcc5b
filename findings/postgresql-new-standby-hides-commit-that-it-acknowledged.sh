#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: with synchronous_commit = remote_apply, an acknowledged commit is visible on the synchronous standby.
# Observed: if the commit was already waiting for a standby when that standby's base backup began, the new standby
# acknowledges it, but queries there do not see its rows. They appear after a later transaction has been replayed.
#   acknowledged: rows_on_standby=0
#   after another transaction: rows_on_standby=1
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
sql 5501 "ALTER SYSTEM SET synchronous_standby_names = '*'"
sql 5501 "ALTER SYSTEM SET synchronous_commit = remote_apply"
sql 5501 'SELECT pg_reload_conf()' >/dev/null
await 5501 "SELECT current_setting('synchronous_standby_names') = '*'"

sql 5501 'INSERT INTO orders VALUES (1)' &
insert=$!
await 5501 "SELECT count(*) = 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
pg pg_basebackup -D standby -h "$work" -p 5501 -U postgres -R -c fast --no-sync
start standby 5502
wait "$insert"
before=$(sql 5502 'SELECT count(*) FROM orders')
sql 5501 'CREATE TABLE other ()'
after=$(sql 5502 'SELECT count(*) FROM orders')

pg postgres --version
echo "acknowledged: rows_on_standby=$before"
echo "after another transaction: rows_on_standby=$after"
[ "$before $after" = "0 1" ]
