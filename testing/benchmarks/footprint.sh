#!/usr/bin/env bash
# Usage: footprint.sh [--no-build] [--settle SECONDS] [--measure SECONDS]
# Measures the memory and the CPU time that Holdfast's processes use on one of three idle hosts, next to version 0.1.0.
# Each host has a gateway, the control services, and agents for the highly available store and for one database. The
# hosts are sets of ports on this machine, and use plain HTTP. Each version runs alone, with the JVM options of its units.
# Needs Linux, root, curl, etcd and Debian's PostgreSQL. Takes about 20 minutes.
set -euo pipefail
home=$(cd "$(dirname "$0")/../.." && pwd -P)
. "$home/.mvn/jdk.sh"
holdfast_find_jdk

build=true settle=120 measure=60
while (($# > 0)); do
  case $1 in
    --no-build) build=false && shift ;;
    --settle) settle=${2:?seconds} && shift 2 ;;
    --measure) measure=${2:?seconds} && shift 2 ;;
    *) sed -n '2,6s/^# //p' "$0" >&2 && exit 2 ;;
  esac
done
hash etcd curl || { echo "footprint.sh: install the packages etcd-server and curl" >&2 && exit 1; }
id postgres >/dev/null || { echo "footprint.sh: install the package postgresql" >&2 && exit 1; }

compile() { (cd "$1" && ./mvnw -B -ntp -q -Dmaven.test.skip=true -pl "$2,gateway-service,node-agent" -am package >&2); }
baseline=$home/testing/benchmarks/target/baselines/footprint
if [ ! -e "$baseline/built" ]; then
  mkdir -p "$baseline"
  git -C "$home" archive c2c509e4 | tar -x -C "$baseline"
  compile "$baseline" region-service,health-service,failover-service
  touch "$baseline/built"
fi
if $build; then compile "$home" control-plane; fi

declare -A pids=()
work=
stop() {
  ((${#pids[@]} == 0)) || { kill "${pids[@]}" 2>/dev/null || true; wait; }
  pids=()
}
trap 'status=$?; stop; if ((status == 0)); then rm -rf "$work"; else echo "The logs are in $work" >&2; fi' EXIT

# Usage: each FORMAT. Prints the format for the three hosts, separated by commas. # stands for the host's number.
each() { for host in 1 2 3; do echo "${1//#/$host}"; done | paste -sd,; }

# Usage: nodes PREFIX SERVER_PORTS AGENT_PORTS
nodes() {
  echo "[$(each '{"id":"'"$1"'-#","region":"main","zone":"z#","address":"127.0.0.1:'"$2"'#","agent":"127.0.0.1:'"$3"'#"}')]"
}

# Usage: start NAME MODULE KIND EXAMPLE SETTINGS. Runs a jar of $source with its example settings, and these JSON members.
start() {
  local options
  if [ -d "$source/deploy/jvm" ]; then
    options="@$source/deploy/jvm/common.options @$source/deploy/jvm/$3.options $([ "$3" = agent ] || echo -Xmx512m)"
  else
    options=$(grep -v '^#' "$source/deploy/systemd/${units[$3]}.service" | grep -oE -- '-X[^ "]+|--enable-native[^ ]+')
  fi
  mkdir "$work/$1"
  # shellcheck disable=SC2086
  (cd "$work/$1" && CREDENTIALS_DIRECTORY=$work/secrets SPRING_APPLICATION_JSON="{$common,$5}" \
    exec "$JAVA_HOME/bin/java" $options -jar "$source/$2/target/$2.jar" "--spring.config.additional-location=$4") \
    >"$work/$1.log" 2>&1 &
  pids[$1]=$!
}
declare -A units=([control]=holdfast@ [gateway]=holdfast@gateway [agent]=holdfast-node-agent)

# Usage: start_agent HOST CLUSTER PREFIX SERVER_PORTS AGENT_PORTS
start_agent() {
  local hashes=$work/secrets/clusters/$2/node-control-token-sha256
  [ -e "$hashes" ] || hashes=$work/secrets/node-control-token-sha256
  install -d -o postgres "$work/data/$3-$1"
  start "$3-agent-$1" node-agent agent optional:none.yaml '"server.port":'"$5$1"',
    "holdfast.access.tokens":[{"name":"node-control","sha256":"'"$(cat "$hashes")"'","scopes":["node-control"]}],
    "holdfast.agent":{"cluster":"'"$2"'","node":"'"$3-$1"'","stop-with-agent":true,"state-directory":"'"$work/data/$3-$1"'/agent",
      "postgres":{"port":'"$4$1"',"password":"'"$(cat "$work/secrets/store-password")"'","data-directory":"'"$work/data/$3-$1"'/data",
        "parameters":{"max_connections":"300"}}}'
}

start_host() {
  local service settings examples=$source/deploy/systemd/examples
  etcd --name "etcd-$1" --data-dir "$work/etcd-$1" --initial-cluster "$(each 'etcd-#=http://127.0.0.1:2180#')" \
    --{listen,advertise}-client-urls="http://127.0.0.1:2179$1" --{listen,initial-advertise}-peer-urls="http://127.0.0.1:2180$1" \
    >"$work/etcd-$1.log" 2>&1 &
  pids[etcd-$1]=$!
  start_agent "$1" holdfast-store store 2153 2140
  start_agent "$1" db db 2154 2141
  start "gateway-$1" gateway-service gateway "$examples/gateway.yaml" \
    '"holdfast.gateway":{"data-port":2108'"$1"',"control-port":2100'"$1"',"tcp.address":"127.0.0.1'"$1"'","shutdown-delay":"0s"}'
  settings='"ports":{"region-service":2110'"$1"',"health-service":2120'"$1"',"failover-service":2130'"$1"'},
    "server.port":"${ports.${spring.application.name}}",
    "spring.datasource.url":"jdbc:postgresql://'"$(each '127.0.0.1:2153#')"'/postgres",
    "holdfast.health.observer":{"id":"host-'"$1"'","location":"main/z'"$1"'"},
    "holdfast.store-cluster":{"nodes":'"$(nodes store 2153 2140)"',"etcd.endpoints":"'"$(each 'http://127.0.0.1:2179#')"'"}'
  for service in "${services[@]}"; do start "$service-$1" "$service" control "$examples/services.yaml" "$settings"; done
}

api() {
  curl -fsS --retry 600 --retry-delay 2 --retry-all-errors -H "Authorization: Bearer $(cat "$work/secrets/admin-token")" \
    "http://127.0.0.1:21001/api/v1$1" "${@:2}" 2>>"$work/api.log"
}

is_redundant() {
  local port
  for port in 214{0,1}{1,2,3}/readiness 21{0,1,2,3}0{1,2,3}/actuator/health/readiness; do
    curl -fs -o /dev/null "http://127.0.0.1:$port" || return
  done
}

ticks() { awk '{ print $14 + $15 }' "/proc/${pids[$1]}/stat"; }

# Usage: run SOURCE SERVICE... Sets `memory`, in MiB, and `cpu`, in percent of a core, to the averages of the hosts.
run() {
  local source=$1 services=("${@:2}") name host common deadline=$((SECONDS + 1500))
  local -A before=()
  rm -rf "$work" && work=$(mktemp -d) && chmod 755 "$work"
  if [ "$source" = "$home" ]; then set -- --cluster holdfast-store --cluster db; else set --; fi
  "$source/deploy/generate-secrets" "$@" "$work/secrets"
  common='"server.address":"127.0.0.1","holdfast.services":{"region":"'"$(each 'http://127.0.0.1:2110#')"'",
    "health":"'"$(each 'http://127.0.0.1:2120#')"'","failover":"'"$(each 'http://127.0.0.1:2130#')"'",
    "gateways":"'"$(each 'http://127.0.0.1:2100#')"'"}'
  for host in 1 2 3; do start_host "$host"; done
  api /regions/main -X PUT --json '{"displayName":"Main","zones":["z1","z2","z3"]}' >/dev/null
  api /clusters/db -X PUT --json '{"type":"POSTGRESQL","listeners":{"readWrite":21600},"nodes":'"$(nodes db 2154 2141)"'}' >/dev/null
  until is_redundant; do
    ((SECONDS < deadline)) || { echo "The installation did not become ready" >&2 && exit 1; }
    sleep 2
  done

  sleep "$settle"
  for name in "${!pids[@]}"; do before[$name]=$(ticks "$name"); done
  sleep "$measure"
  for name in "${!pids[@]}"; do
    [[ $name == etcd-* ]] || echo "${name%-*} $(($(ticks "$name") - before[$name]))" \
      "$(awk '/^Rss(Anon|File)/ { printf "%s ", $2 }' "/proc/${pids[$name]}/status")"
  done >"$work/samples"
  is_redundant || { echo "The installation lost a process during the measurement" >&2 && exit 1; }
  stop

  # The processes of a host share the files that they map, which belong to the JVM, so those count once.
  awk -v seconds="$measure" -v hertz="$(getconf CLK_TCK)" '
    { cpu[$1] += $2 * 100 / hertz / seconds / 3; memory[$1] += $3 / 1024 / 3; if ($4 > files) files = $4 }
    END {
      for (name in cpu) { printf "  %-18s %6.0f MiB %6.2f %%\n", name, memory[name], cpu[name]; m += memory[name]; c += cpu[name] }
      printf "%.0f %.2f\n", m + files / 1024, c
    }' "$work/samples" >"$work/table"
  head -n -1 "$work/table" | sort
  read -r memory cpu < <(tail -n 1 "$work/table")
}

echo "This version, on each host:"
run "$home" control-plane
current_memory=$memory current_cpu=$cpu
echo "Version 0.1.0, on each host:"
run "$baseline" {region,health,failover}-service
awk -v m="$current_memory" -v c="$current_cpu" -v bm="$memory" -v bc="$cpu" 'BEGIN {
  printf "memory_mib=%s baseline_memory_mib=%s memory_ratio=%.2f idle_cpu_percent=%s baseline_idle_cpu_percent=%s idle_cpu_ratio=%.2f\n",
    m, bm, m / bm, c, bc, c / bc }'
