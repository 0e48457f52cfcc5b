#!/usr/bin/env bash
# PostgreSQL 18.6.
#
# Expected: the segment in which a timeline ended is incomplete on every standby, so it is archived, if at all, with the
# suffix .partial. That keeps its name free for the complete version, which the former primary may have.
# Observed: only the promoted node renames it. A standby that follows the new timeline keeps its ordinary name, and marks
# it as archived like a complete segment. With archive_mode = always, it archives the segment under that name.
#   promoted, archive_mode on: archived as SEGMENT.partial
#   follower, archive_mode on: marked SEGMENT.done, not archived
#   follower, archive_mode always: archived as SEGMENT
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

await() {
  for _ in $(seq 300); do
    "$@" && return
    sleep 0.2
  done
  echo "Timed out: $*" >&2
  return 1
}
has_table() { [ "$(sql "$1" "SELECT to_regclass('$2') IS NOT NULL")" = t ]; }
is_archived() { compgen -G "$1-archive/$segment*" >/dev/null; }

# Usage: start_standby NAME PORT ARCHIVE_MODE
start_standby() {
  mkdir "$1-archive"
  pg pg_basebackup -h "$work" -p 5481 -U postgres -D "$1" -R -c fast --no-sync
  echo "archive_command = 'cp %p $work/$1-archive/%f'" >>"$1/postgresql.conf"
  pg pg_ctl -s -D "$1" -l log -o "-p $2 -k $work -c archive_mode=$3" start
}

pg initdb -D primary -U postgres -A trust --no-sync -c wal_keep_size=256MB >/dev/null
pg pg_ctl -s -D primary -l log -o "-p 5481 -k $work" start
start_standby promoted 5482 on
start_standby on 5483 on
start_standby always 5484 always
sql 5481 'CREATE TABLE before_failover (id integer)'
segment=$(sql 5481 'SELECT pg_walfile_name(pg_current_wal_lsn())')
for port in 5482 5483 5484; do await has_table $port before_failover; done

pg pg_ctl -s -D primary -m immediate stop
pg pg_ctl -s -D promoted promote
sql 5482 'CREATE TABLE after_failover (id integer)'
for port in 5483 5484; do
  sql $port "ALTER SYSTEM SET primary_conninfo = 'host=$work port=5482 user=postgres'"
  sql $port 'SELECT pg_reload_conf()' >/dev/null
  await has_table $port after_failover
done
await is_archived promoted
await is_archived always

names() { (cd "$1" && echo "$segment"*); }
{
  echo "promoted, archive_mode on: archived as $(names promoted-archive)"
  echo "follower, archive_mode on: marked $(names on/pg_wal/archive_status), $(is_archived on || echo 'not ')archived"
  echo "follower, archive_mode always: archived as $(names always-archive)"
} | sed "s/$segment/SEGMENT/g" | tee observed
diff observed - <<'END'
promoted, archive_mode on: archived as SEGMENT.partial
follower, archive_mode on: marked SEGMENT.done, not archived
follower, archive_mode always: archived as SEGMENT
END
