#!/usr/bin/env bash
# Compares the bytes that a former primary writes to rejoin with those of an earlier commit. Linux only.
set -euo pipefail
export LC_NUMERIC=C

usage() {
  cat <<'END'
Usage: testing/benchmarks/rejoin.sh [--baseline COMMIT] [--jar FILE] [--baseline-jar FILE] [--megabytes N] [--retain-wal]

Runs three node agents, loads a database, lets the primary diverge by a few kB, promotes a standby, and measures the bytes
that the former primary's agent and its child processes write until it streams again. Needs PostgreSQL with pg_rewind.

  --baseline COMMIT    the commit to compare with; default c2c509e4, which is version 0.1.0
  --jar FILE           a node-agent.jar to use in place of building HEAD
  --baseline-jar FILE  the same for the baseline
  --megabytes N        size of the database; default 1024
  --retain-wal         load the data through the WAL, so that pg_wal is as large as the database
END
}

fail() {
  echo "rejoin.sh: $1" >&2
  exit "${2:-1}"
}

home=$(cd "$(dirname "$0")/../.." && pwd -P)
. "$home/.mvn/jdk.sh"
declare -A commit=([current]=HEAD [baseline]=c2c509e4) jar written
megabytes=1024
retain_wal=no
while (($#)); do
  case $1 in
    -h | --help) usage && exit ;;
    --baseline) commit[baseline]=${2:?--baseline requires a commit} && shift ;;
    --jar) jar[current]=${2:?--jar requires a file} && shift ;;
    --baseline-jar) jar[baseline]=${2:?--baseline-jar requires a file} && shift ;;
    --megabytes) megabytes=${2-} && shift ;;
    --retain-wal) retain_wal=yes ;;
    *) fail "unknown option \"$1\"; see --help" 2 ;;
  esac
  [[ $megabytes =~ ^[0-9]+$ ]] || fail "--megabytes must be a whole number (got \"$megabytes\")" 2
  shift
done
holdfast_find_jdk || fail "no JDK 25 or newer found; set JAVA_HOME"
compgen -G '/usr/lib/postgresql/*/bin/pg_rewind' >/dev/null || fail "pg_rewind is missing: apt-get install postgresql"

work=$(mktemp -d)
agents=()
port=${REJOIN_FIRST_PORT:-25430}
export PGPASSWORD=benchmark

stop_agents() {
  ((${#agents[@]} == 0)) || { kill "${agents[@]}" && wait "${agents[@]}"; } || true
  agents=()
}
trap 'stop_agents; rm -rf "$work"' EXIT

build() {
  git clone --quiet --shared --no-checkout "$home" "$work/source-$1"
  git -C "$work/source-$1" checkout --quiet --detach "${commit[$1]}"
  (cd "$work/source-$1" && ./mvnw -B -ntp -q -Dquick -DskipTests -Dspotless.check.skip=true -pl node-agent -am package >&2)
  jar[$1]=$work/source-$1/node-agent/target/node-agent.jar
}

start_agent() {
  local directory=$work/nodes/db-$2
  mkdir -p "$directory"
  "$JAVA_HOME/bin/java" "@$home/deploy/jvm/"{common,agent}.options -jar "${jar[$1]}" \
    --server.address=127.0.0.1 --server.port=$((port + 10 + $2)) \
    '--holdfast.access.tokens[0].name=benchmark' '--holdfast.access.tokens[0].scopes=node-control' \
    "--holdfast.access.tokens[0].sha256=$(printf benchmark | sha256sum | cut -d' ' -f1)" \
    --holdfast.agent.{cluster=db,node=db-"$2",state-directory="$directory/agent"} \
    --holdfast.agent.{stop-with-agent=true,command-wait=1m,isolation-timeout=1h} \
    --holdfast.agent.postgres.{data-directory="$directory/data",port=$((port + $2)),password=$PGPASSWORD} \
    --holdfast.agent.postgres.{listen-addresses=127.0.0.1,parameters.unix_socket_directories=} \
    >"$directory/agent.log" 2>&1 &
  agents+=($!)
}

# Usage: send NODE EPOCH STEP ACTION. Repeats the command until it has finished.
send() {
  local response url=http://127.0.0.1:$((port + 10 + $1))/api/v1/agent/commands
  while :; do
    response=$(curl -sS --retry 60 --retry-connrefused --retry-delay 1 "$url" \
      -H 'Authorization: Bearer benchmark' -H 'Content-Type: application/json' \
      -d "{\"cluster\": \"db\", \"node\": \"db-$1\", \"fencingToken\": {\"epoch\": $2, \"step\": $3}, \"action\": $4}" 2>/dev/null)
    [[ $response != *'"outcome":"DONE"'* ]] || return 0
    [[ $response == *'"outcome":"IN_PROGRESS"'* ]] || fail "db-$1 did not run $4: $response"
  done
}

follow() {
  echo "{\"type\": \"FOLLOW\", \"upstream\": \"db-$1\", \"address\": \"127.0.0.1:$((port + $1))\"}"
}

sql() {
  psql -XqAt -h 127.0.0.1 -p $((port + $1)) -U holdfast postgres -c "$2"
}

# The kernel adds the I/O of child processes that have exited to their parent's.
bytes_written() {
  awk '$1 == "write_bytes:" { print $2 }' "/proc/${agents[0]}/io"
}

measure() {
  local node before
  for node in 1 2 3; do start_agent "$1" $node; done
  send 1 1 1 '{"type": "CREATE"}'
  sql 1 "CREATE TABLE ballast AS SELECT repeat('x', 970) FROM generate_series(1, $megabytes * 1024); CREATE TABLE recent (id int)"
  sql 1 'VACUUM FREEZE ballast'
  if [[ $retain_wal == no ]]; then
    # A database that has grown over time has far less WAL than data.
    sql 1 'ALTER SYSTEM SET wal_keep_size = 0'
    sql 1 'ALTER SYSTEM SET wal_recycle = off'
    sql 1 'SELECT pg_reload_conf()' >/dev/null
    sql 1 CHECKPOINT
    sql 1 'ALTER SYSTEM RESET ALL'
    sql 1 'SELECT pg_reload_conf()' >/dev/null
  fi
  sql 1 CHECKPOINT
  for node in 2 3; do send $node 1 1 "$(follow 1)"; done
  for node in 2 3; do send $node 2 2 '{"type": "DETACH"}'; done
  sql 1 'INSERT INTO recent SELECT generate_series(1, 100)'
  send 1 2 3 '{"type": "FENCE", "mode": "IMMEDIATE"}'
  send 2 2 3 '{"type": "PROMOTE", "synchronous": {"required": 1, "standbys": ["db-1", "db-3"]}}'
  send 3 2 3 "$(follow 2)"
  before=$(bytes_written)
  send 1 2 4 "$(follow 2)"
  written[$1]=$((($(bytes_written) - before) >> 20))
  [[ $(sql 1 'SELECT count(*) FROM recent') == 0 ]] || fail "the diverged rows are still there"
  echo "$1: wrote ${written[$1]} MiB; pg_wal of the new primary has $(du -sm "$work/nodes/db-2/data/pg_wal" | cut -f1) MiB"
  stop_agents
  rm -rf "$work/nodes"
}

for side in current baseline; do
  [[ ${jar[$side]-} ]] || build $side
  measure $side
done
echo "rejoin_bytes_ratio=$(awk "BEGIN { printf \"%.3f\", ${written[current]} / ${written[baseline]} }")" \
  "current_mib=${written[current]} baseline_mib=${written[baseline]}"
