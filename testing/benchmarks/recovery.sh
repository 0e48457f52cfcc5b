#!/usr/bin/env bash
# Compares the time to back up and restore a database with that of plain pgBackRest. Linux only.
set -euo pipefail
export LC_NUMERIC=C

usage() {
  cat <<'END'
Usage: testing/benchmarks/recovery.sh [--no-build] [--jar FILE] [--megabytes N] [--bin-dir DIR] [--pgbackrest FILE]

Runs one node agent and loads pgbench's tables. Takes a full backup and restores it up to an open database, first with
pgBackRest's defaults and then through the agent's API. Does this for a small and a large database. TMPDIR needs free
space for four times the large one.

  --no-build         use the last build of node-agent.jar
  --jar FILE         use this node-agent.jar
  --megabytes N      minimum size of the large database; default 2048
  --bin-dir DIR      PostgreSQL's programs, including pgbench; default: the newest in /usr/lib/postgresql
  --pgbackrest FILE  default: pgbackrest on the PATH
END
}

fail() {
  echo "recovery.sh: $1" >&2
  exit "${2:-1}"
}

home=$(cd "$(dirname "$0")/../.." && pwd -P)
. "$home/.mvn/jdk.sh"
build=yes
jar=$home/node-agent/target/node-agent.jar
megabytes=2048
small_megabytes=100
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
pgbackrest=pgbackrest
while (($#)); do
  case $1 in
    -h | --help) usage && exit ;;
    --no-build) build=no ;;
    --jar) jar=$(realpath "${2:?--jar requires a file}") && build=no && shift ;;
    --megabytes) megabytes=${2-} && shift ;;
    --bin-dir) bin=$(realpath "${2:?--bin-dir requires a directory}") && shift ;;
    --pgbackrest) pgbackrest=${2:?--pgbackrest requires a file} && shift ;;
    *) fail "unknown option \"$1\"; see --help" 2 ;;
  esac
  [[ $megabytes =~ ^[1-9][0-9]*$ ]] || fail "--megabytes must be a positive whole number (got \"$megabytes\")" 2
  shift
done
holdfast_find_jdk || fail "no JDK 25 or newer found; set JAVA_HOME"
[[ -x $bin/pgbench ]] || fail "$bin/pgbench is missing: apt-get install postgresql, or set --bin-dir"
command -v "$pgbackrest" >/dev/null || fail "$pgbackrest is missing: apt-get install pgbackrest, or set --pgbackrest"
pgbackrest=$(realpath "$(command -v "$pgbackrest")")
if [[ $build == yes ]]; then
  (cd "$home" && ./mvnw -B -ntp -q -DskipTests -pl node-agent -am package >&2)
fi
[[ -f $jar ]] || fail "$jar is missing; run without --no-build"

work=$(realpath "$(mktemp -d)")
run=$work/run
port=${RECOVERY_FIRST_PORT:-25460}
plain_port=$((port + 1))
agent_port=$((port + 2))
agent=
declare -A result
export PGHOST=127.0.0.1 PGPORT=$port PGUSER=holdfast PGPASSWORD=benchmark PGDATABASE=postgres
# PostgreSQL does not run as root. The agent uses the same prefix for a data directory that root owns.
unprivileged=()
((EUID != 0)) || unprivileged=(unshare --user --)

stop_plain_copy() {
  [[ ! -e $run/plain-copy/postmaster.pid ]] || "${unprivileged[@]}" "$bin/pg_ctl" stop -s -m immediate -D "$run/plain-copy"
}

stop_agent() {
  [[ -z $agent ]] || { kill "$agent" && wait "$agent"; } || true
  agent=
}

clean_up() {
  (($? == 0)) || tail -n 20 "$run"/*.log "$run/agent/postgres.log" >&2 || true
  stop_plain_copy || true
  stop_agent
  rm -rf "$work"
}
trap clean_up EXIT

start_agent() {
  "$JAVA_HOME/bin/java" "@$home/deploy/jvm/"{common,agent}.options -jar "$jar" \
    --server.address=127.0.0.1 --server.port=$agent_port \
    '--holdfast.access.tokens[0].name=benchmark' '--holdfast.access.tokens[0].scopes=node-control' \
    "--holdfast.access.tokens[0].sha256=$(printf benchmark | sha256sum | cut -d' ' -f1)" \
    --holdfast.agent.{cluster=db,node=db-1,state-directory="$run/agent",backup.pgbackrest="$pgbackrest"} \
    --holdfast.agent.{stop-with-agent=true,command-wait=1m,isolation-timeout=1h} \
    --holdfast.agent.postgres.{bin-dir="$bin",data-directory="$run/data",port="$port",password=$PGPASSWORD} \
    --holdfast.agent.postgres.{listen-addresses=127.0.0.1,parameters.unix_socket_directories=} \
    >"$run/agent.log" 2>&1 &
  agent=$!
  await curl -so /dev/null "http://127.0.0.1:$agent_port/liveness"
}

# Usage: await COMMAND... Repeats the command until it succeeds, for at most ten minutes.
await() {
  local deadline=$((SECONDS + 600))
  until "$@"; do
    kill -0 "$agent" || fail "the agent has exited"
    ((SECONDS < deadline)) || fail "timed out waiting for: $*"
    sleep 0.05
  done
}

# Usage: call METHOD PATH BODY
call() {
  curl -sS -X "$1" "http://127.0.0.1:$agent_port/api/v1/agent/$2" \
    -H 'Authorization: Bearer benchmark' -H 'Content-Type: application/json' -d "$3"
}

# Usage: send EPOCH STEP ACTION. Repeats the command until it has finished.
send() {
  local response
  while :; do
    response=$(call POST commands '{"cluster": "db", "node": "db-1", "fencingToken": {"epoch": '"$1"', "step": '"$2"'}, "action": '"$3"'}')
    [[ $response != *'"outcome":"DONE"'* ]] || return 0
    [[ $response == *'"outcome":"IN_PROGRESS"'* ]] || fail "the agent did not run $3: $response"
  done
}

# Usage: run_job ACTION. Sets job to the job's ID, and polls until it has finished.
run_job() {
  local response
  job=$(</proc/sys/kernel/random/uuid)
  while :; do
    response=$(call PUT "jobs/$job" '{"node": "db-1", "location": '"$location"', "action": '"$1"', "timeout": "24h"}')
    [[ $response != *'"state":"SUCCEEDED"'* ]] || return 0
    [[ $response == *'"state":"RUNNING"'* ]] || fail "the agent did not run $1: $response"
  done
}

# Usage: sql STATEMENT [PORT]
sql() {
  "$bin/psql" -XqAt -p "${2:-$port}" -c "$1"
}

# Usage: is_true QUERY [PORT]
is_true() {
  [[ $(sql "$@" 2>/dev/null) == t ]]
}

# Usage: archive_with SQL_VALUE. Waits for the previous command's backlog first, so that no backup pays for it.
archive_with() {
  await is_true "SELECT count(*) = 0 FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"
  sql "ALTER SYSTEM SET archive_command = $1"
  sql 'SELECT pg_reload_conf()' >/dev/null
}

# Usage: timed NAME COMMAND... Starts without dirty pages from the previous phase.
timed() {
  local start
  sync --file-system "$work"
  start=$EPOCHREALTIME
  "${@:2}"
  result[$1]=$(awk "BEGIN { printf \"%.2f\", $EPOCHREALTIME - $start }")
}

mebibytes() {
  du -sm --apparent-size "$1" | cut -f1
}

ratio() {
  awk "BEGIN { printf \"%.3f\", ${result[$1]} / ${result[$2]} }"
}

# Usage: require_rows PORT MARKER. The marker was written after the backup, so it proves that WAL was replayed.
require_rows() {
  is_true "SELECT count(*) = $scale * 100000 AND EXISTS (SELECT FROM markers WHERE name = '$2') FROM pgbench_accounts" "$1" ||
    fail "the database that $2 restored lacks rows"
}

plain() {
  "${unprivileged[@]}" "$pgbackrest" --config="$run/pgbackrest.conf" --stanza=db "$@"
}

restore_plain() {
  plain restore --pg1-path="$run/plain-copy"
  "${unprivileged[@]}" "$bin/pg_ctl" start -s -W -D "$run/plain-copy" -l "$run/plain-copy.log" \
    -o "-p $plain_port -c archive_mode=off"
  await is_true 'SELECT NOT pg_is_in_recovery()' $plain_port
}

# Only paths and the connection are configured.
measure_plain() {
  cat >"$run/pgbackrest.conf" <<END
[global]
repo1-path=$run/plain
lock-path=$run/plain-state
log-path=$run/plain-state
spool-path=$run/plain-state

[db]
pg1-path=$run/data
pg1-port=$port
pg1-user=$PGUSER
END
  plain stanza-create
  archive_with "'$pgbackrest --config=$run/pgbackrest.conf --stanza=db archive-push %p'"
  # By default, pgBackRest waits for a spread checkpoint. This one leaves it nothing to write.
  sql CHECKPOINT
  timed plain_backup plain backup --type=full
  result[plain_size]=$(mebibytes "$run/plain/backup")
  sql "INSERT INTO markers VALUES ('pgBackRest')"
  plain check
  timed plain_restore restore_plain
  require_rows $plain_port pgBackRest
  stop_plain_copy
  rm -rf "$run/plain-copy"
}

restore_holdfast() {
  run_job '{"job": "STAGE_RESTORE", "target": {}, "reservedTimeline": 1, "parameters": {}}'
  send 2 3 '{"type": "RESTORE", "job": "'"$job"'", "parameters": '"$parameters"'}'
  await is_true 'SELECT NOT pg_is_in_recovery()'
}

measure_holdfast() {
  local status
  status=$(call PUT archive "$location")
  [[ $status == *'"pendingSegments"'* && $status != *'"error":"'* ]] || fail "the agent cannot archive: $status"
  archive_with DEFAULT
  sql CHECKPOINT
  timed backup run_job '{"job": "TAKE_BACKUP", "type": "FULL"}'
  result[size]=$(mebibytes "$run/holdfast/backup")
  sql "INSERT INTO markers VALUES ('Holdfast')"
  run_job '{"job": "ARCHIVE_WAL"}'
  send 2 2 '{"type": "FENCE", "mode": "FAST"}'
  timed restore restore_holdfast
  require_rows "$port" Holdfast
}

# Usage: measure MEGABYTES
measure() {
  # One unit of pgbench's scale is slightly less than 15 MiB.
  scale=$((($1 * 10 + 148) / 149))
  mkdir -m 700 "$run" "$run"/{holdfast,plain,plain-state}
  start_agent
  send 1 1 '{"type": "CREATE", "parameters": '"$parameters"'}'
  archive_with "'true'"
  "$bin/pgbench" --initialize --init-steps=dtGvp --scale=$scale >"$run/pgbench.log" 2>&1
  sql 'CREATE TABLE markers (name text)'
  result[database]=$(sql 'SELECT pg_database_size(current_database()) >> 20')
  measure_plain
  measure_holdfast
  result[memory]=$(awk '$1 == "VmHWM:" { print int($2 / 1024) }' "/proc/$agent/status")
  echo "Database of ${result[database]} MiB"
  echo "  pgBackRest: backup ${result[plain_backup]} s, ${result[plain_size]} MiB; restore ${result[plain_restore]} s"
  echo "  Holdfast:   backup ${result[backup]} s, ${result[size]} MiB; restore ${result[restore]} s;" \
    "peak memory of the agent ${result[memory]} MiB"
  stop_agent
  rm -rf "$run"
}

# What failover-service sends for a cluster with backups; see BackupSettings.PARAMETERS.
parameters='{"archive_mode": "on", "archive_timeout": "60s",
  "archive_command": "sh \"$(pwd -P).backup/archive\" \"%p\" %f # pgbackrest or gzip"}'
location='{"cluster": "db", "settings": {"repository": {"directory": "'"$run/holdfast"'"}}}'

cd "$work"
echo "$("$bin/postgres" --version), $("$pgbackrest" version), $(nproc) cores"
measure $small_megabytes
result[small_memory]=${result[memory]}
measure "$megabytes"
echo "backup_time_ratio=$(ratio backup plain_backup) restore_time_ratio=$(ratio restore plain_restore)" \
  "database_mib=${result[database]} repository_mib=${result[size]} plain_repository_mib=${result[plain_size]}" \
  "agent_small_mib=${result[small_memory]} agent_large_mib=${result[memory]}"
