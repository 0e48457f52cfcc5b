#!/usr/bin/env bash
# PgBouncer 1.18.0 (Debian 12).
#
# Expected: PAUSE followed by RESUME only delays the clients of a healthy server.
# Observed: PAUSE closes a server connection that is still logging in, and counts that as a failed login. After RESUME,
# clients are rejected until server_login_retry (15 s by default) has passed.
#   no login in progress: ok
#   login in progress: rejected
#
# Needs root and Debian's postgresql and pgbouncer packages. Fails if the behavior changes.
set -euo pipefail
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)
work=$(mktemp -d)
chown postgres "$work"
cd "$work"
as_postgres() { runuser -u postgres -- "$@" >/dev/null; }
trap 'kill $(jobs -p) 2>/dev/null || true; as_postgres "$bin/pg_ctl" -D data stop -m immediate; rm -rf "$work"' EXIT

as_postgres "$bin/initdb" -N -A trust data
# Every login takes two seconds.
as_postgres "$bin/pg_ctl" -D data -l server.log -o "-h '' -k $work -c pre_auth_delay=2" start
echo '"postgres" ""' >users
cat >pgbouncer.ini <<END
[databases]
postgres = host=$work port=5432
[pgbouncer]
unix_socket_dir = $work
auth_type = trust
auth_file = users
admin_users = postgres
pool_mode = transaction
END
pgbouncer -u postgres pgbouncer.ini 2>pgbouncer.log &
export PGHOST=$work PGPORT=6432 PGUSER=postgres
sleep 2
query() { psql -Atc "SELECT 'ok'" || echo rejected; }
pause_and_resume() { psql -q pgbouncer -c 'PAUSE postgres' -c 'RESUME postgres'; }

query >/dev/null
pause_and_resume
echo "no login in progress: $(query)" | tee observed

pause_and_resume
query &>/dev/null &
sleep 1
pause_and_resume
sleep 3
echo "login in progress: $(query)" | tee -a observed
diff observed - <<<$'no login in progress: ok\nlogin in progress: rejected'
