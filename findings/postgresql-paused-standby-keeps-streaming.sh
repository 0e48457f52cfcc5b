#!/usr/bin/env bash
# PostgreSQL 18.6 (conda-forge).
#
# Expected: clearing primary_conninfo and reloading stops the WAL receiver, so the standby no longer confirms commits.
# Observed: while replay is paused, SHOW reports the empty value, but the receiver keeps streaming and the primary keeps
# acknowledging synchronous commits. The receiver stops only after pg_wal_replay_resume().
#   paused: primary_conninfo='' receiver=streaming synchronous_commit=acknowledged
#   resumed: receivers=0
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
sql 5501 "ALTER SYSTEM SET synchronous_standby_names = '*'"
sql 5501 'SELECT pg_reload_conf()' >/dev/null
await 5501 "SELECT sync_state = 'sync' FROM pg_stat_replication"

sql 5502 'SELECT pg_wal_replay_pause()' >/dev/null
await 5502 "SELECT pg_get_wal_replay_pause_state() = 'paused'"
sql 5502 "ALTER SYSTEM SET primary_conninfo = ''"
sql 5502 'SELECT pg_reload_conf()' >/dev/null
await 5502 "SELECT current_setting('primary_conninfo') = ''"
sleep 3

commit=acknowledged
timeout 5 "$work/pg/bin/psql" -XAtq -h "$work" -p 5501 -U postgres -c 'INSERT INTO orders VALUES (1)' || commit=blocked
paused=$(sql 5502 "SELECT format('primary_conninfo=%L receiver=%s synchronous_commit=$commit',
    current_setting('primary_conninfo'), (SELECT status FROM pg_stat_wal_receiver))")
sql 5502 'SELECT pg_wal_replay_resume()' >/dev/null
await 5502 'SELECT count(*) = 0 FROM pg_stat_wal_receiver'

pg postgres --version
echo "paused: $paused"
echo "resumed: receivers=0"
[ "$paused" = "primary_conninfo='' receiver=streaming synchronous_commit=acknowledged" ]
