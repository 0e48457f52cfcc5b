#!/usr/bin/env bash
# PostgreSQL 15 (Debian 12).
#
# Expected: pg_terminate_backend() ends the WAL receiver, which pg_stat_activity lists with the other backends, as it
# ends a WAL sender.
# Observed: it returns false with a warning, and the receiver keeps running. SIGTERM ends it.
#   WARNING:  PID N is not a PostgreSQL backend process
#   f
#   still streaming
#
# Needs root and Debian's postgresql package. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
chown postgres "$work"
cd "$work"
pg() { runuser -u postgres -- env "PGHOST=$work" "/usr/lib/postgresql/15/bin/$1" "${@:2}"; }
trap 'for data in standby primary; do pg pg_ctl -s -D $data stop || true; done; rm -rf "$work"' EXIT
pg initdb -A trust --no-sync primary >/dev/null
pg pg_ctl -s -D primary -l primary.log -o "-h '' -p 6442 -k $work" start
pg pg_basebackup -p 6442 -D standby -R -c fast --no-sync
pg pg_ctl -s -D standby -l standby.log -o "-h '' -p 6443 -k $work" start
receiver() { pg psql -XAt -p 6443 -c "SELECT pid FROM pg_stat_wal_receiver WHERE status = 'streaming'"; }
until pid=$(receiver) && [ -n "$pid" ]; do sleep 0.1; done

{
  pg psql -XAt -p 6443 -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'walreceiver'" 2>&1
  sleep 1
  [ "$(receiver)" != "$pid" ] || echo still streaming
} | sed "s/$pid/N/" | tee observed
diff observed <(printf '%s\n' 'WARNING:  PID N is not a PostgreSQL backend process' f 'still streaming')
kill -TERM "$pid"
sleep 1
[ "$(receiver)" != "$pid" ]
