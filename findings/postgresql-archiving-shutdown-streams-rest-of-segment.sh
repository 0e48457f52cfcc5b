#!/usr/bin/env bash
# PostgreSQL 18.6.
#
# Expected: a fast shutdown waits until every connected standby has all WAL, which is only the shutdown checkpoint if
# the standby has caught up.
# Observed: a primary that archives switches to a new segment first, and streams the unused rest of the old one, so a
# switchover blocks writes for the transfer of up to a segment. Without a slot or wal_keep_size, the shutdown checkpoint
# can recycle that segment during the transfer. The WAL sender then fails, and the shutdown succeeds without the standby.
#   archive_mode off, wal_keep_size 0: the standby has the shutdown checkpoint after receiving 0 MiB
#   archive_mode on, wal_keep_size 64MB: the standby has the shutdown checkpoint after receiving 15 MiB
#   archive_mode on, wal_keep_size 0: the standby lacks the shutdown checkpoint
#
# Needs micromamba, and user namespaces when run as root. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
as_user=()
[ "$(id -u)" != 0 ] || as_user=(unshare --user --)
pg() { "${as_user[@]}" "$work/pg/bin/$1" "${@:2}"; }
sql() { pg psql -XAtq -h "$work" -p "$1" -U postgres -c "$2"; }
stop_all() { for data in "$work"/*/postmaster.pid; do [ ! -e "$data" ] || pg pg_ctl -s -D "${data%/*}" -m immediate stop; done; }
trap 'stop_all || true; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null

# Usage: shut_down ARCHIVE_MODE WAL_KEEP_SIZE
shut_down() {
  rm -rf primary standby
  pg initdb -D primary -U postgres -A trust --no-sync >/dev/null
  pg pg_ctl -s -D primary -l log -o "-p 5481 -k $work -c archive_mode=$1 -c archive_command=true -c wal_keep_size=$2" start
  pg pg_basebackup -h "$work" -p 5481 -U postgres -D standby -R -c fast --no-sync
  pg pg_ctl -s -D standby -l log -o "-p 5482 -k $work" start
  # The base backup has ended a segment, so this is written at the start of the next one.
  sql 5481 'CREATE TABLE orders (id integer)'
  before=$(sql 5481 'SELECT pg_current_wal_lsn()')
  for _ in $(seq 100); do
    [ "$(sql 5482 "SELECT pg_last_wal_receive_lsn() >= '$before'")" != t ] || break
    sleep 0.2
  done

  # Stands for a network that takes a few seconds for a segment.
  receiver=$(sql 5482 'SELECT pid FROM pg_stat_wal_receiver')
  kill -STOP "$receiver"
  (sleep 3 && kill -CONT "$receiver") &
  pg pg_ctl -s -D primary -m fast stop
  wait $!
  sleep 1

  checkpoint=$(pg pg_controldata primary | sed -n 's/^Latest checkpoint location: *//p')
  echo "archive_mode $1, wal_keep_size $2: the standby $(sql 5482 "
    SELECT CASE WHEN lsn > '$checkpoint'
      THEN 'has the shutdown checkpoint after receiving ' || floor((lsn - '$before') / 1048576) || ' MiB'
      ELSE 'lacks the shutdown checkpoint' END
    FROM pg_last_wal_receive_lsn() AS lsn")"
  stop_all
}

{
  shut_down off 0
  shut_down on 64MB
  shut_down on 0
} | tee observed
diff observed - <<'END'
archive_mode off, wal_keep_size 0: the standby has the shutdown checkpoint after receiving 0 MiB
archive_mode on, wal_keep_size 64MB: the standby has the shutdown checkpoint after receiving 15 MiB
archive_mode on, wal_keep_size 0: the standby lacks the shutdown checkpoint
END
