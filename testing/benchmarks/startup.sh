#!/usr/bin/env bash
# Compares the startup time and memory of ./quickstart with an earlier commit. Linux only.
set -euo pipefail
export LC_NUMERIC=C

usage() {
  cat <<'EOF'
Usage: testing/benchmarks/startup.sh [--baseline COMMIT] [--current-only] [--no-warm-up] [--seconds N] [--folder DIR]

Clones HEAD and the baseline, and starts ./quickstart twice in each with default options. Measures the time to "ready:"
and the total proportional set size (PSS) of its processes. Uncommitted changes are not measured.

  --baseline COMMIT  the commit to compare with; default c2c509e4, which is version 0.1.0
  --current-only     measure HEAD only and print no ratios
  --no-warm-up       skip the builds that fill the Maven cache, if both commits were built here before
  --seconds N        how long each start runs after "ready:" and after its last background cache dump, before
                     memory is measured and it is stopped; default 15
  --folder DIR       where to keep the logs; default testing/benchmarks/target/startup
EOF
}

fail() {
  echo "startup.sh: $1" >&2
  exit "${2:-1}"
}

home=$(cd "$(dirname "$0")/../.." && pwd -P)
declare -A commit=([current]=HEAD [baseline]=c2c509e4) seconds memory peak
sides=(current baseline)
warm_up=yes
run_seconds=15
start_timeout=1800
logs=$home/testing/benchmarks/target/startup
while (($#)); do
  case $1 in
    -h | --help) usage && exit ;;
    --baseline) commit[baseline]=${2:?--baseline requires a commit} && shift ;;
    --current-only) sides=(current) ;;
    --no-warm-up) warm_up=no ;;
    --seconds) run_seconds=${2-} && shift ;;
    --folder) logs=${2:?--folder requires a directory} && shift ;;
    *) fail "unknown option \"$1\"; see --help" 2 ;;
  esac
  [[ $run_seconds =~ ^[0-9]+$ ]] || fail "--seconds must be a whole number (got \"$run_seconds\")" 2
  shift
done
[[ -r /proc/self/smaps_rollup ]] || fail "measuring PSS requires Linux"
for side in "${sides[@]}"; do
  hash=$(git -C "$home" rev-parse --quiet --verify --short "${commit[$side]}^{commit}") ||
    fail "commit ${commit[$side]} is not in this repository; fetch the full history"
  commit[$side]=$hash
done

mkdir -p "$logs"
work=$(cd "$(mktemp -d)" && pwd -P)
launcher=

stop() {
  if [[ $launcher ]] && kill "$launcher" 2>/dev/null; then
    wait "$launcher" || echo "startup.sh: the quickstart exited with code $?" >&2
  fi
  launcher=
}
trap 'stop; rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

clone() {
  rm -rf "${work:?}/$1"
  git clone --quiet --shared --no-checkout "$home" "$work/$1"
  git -C "$work/$1" checkout --quiet --detach "${commit[$1]}"
}

# Runs the side's own build, so that exactly its downloads are cached. The launcher then exits at once, because its data
# directory cannot be created.
fill_maven_cache() {
  echo "$1: filling the Maven cache"
  clone "$1"
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS-}" "$work/$1/quickstart" --data-dir /dev/null/none \
    >"$logs/$1-warm-up.log" 2>&1 ||
    [[ -f $work/$1/quickstart-launcher/target/built-by-quickstart ]] || fail "the build failed; see $logs/$1-warm-up.log"
}

# Prints the PSS, in MiB, of all processes working in a directory. PostgreSQL servers detach from their parents, so a
# walk of the process tree would miss them.
total_pss() {
  local process
  for process in /proc/[0-9]*; do
    if [[ $(readlink "$process/cwd")/ == "$1"/* ]]; then
      cat "$process/smaps_rollup" 2>/dev/null || true # It may have exited.
    fi
  done | awk '$1 == "Pss:" { total += $2 } END { printf "%.0f", total / 1024 }'
}

measure() {
  local run=$1-$2 log=$logs/$1-$2.log started=$EPOCHREALTIME deadline=$((SECONDS + start_timeout))
  : >"$log"
  (cd "$work/$1" && exec ./quickstart) >"$log" 2>&1 &
  launcher=$!
  until grep -q '^ready:' "$log"; do
    kill -0 "$launcher" 2>/dev/null || fail "the quickstart exited before it was ready; see $log"
    ((SECONDS < deadline)) || fail "the quickstart was not ready within $start_timeout s; see $log"
    sleep 0.2
  done
  seconds[$run]=$(awk "BEGIN { printf \"%.1f\", $EPOCHREALTIME - $started }")
  local ready=$SECONDS end=$((SECONDS + run_seconds))
  while :; do
    memory[$run]=$(total_pss "$work/$1")
    ((${memory[$run]} <= ${peak[$1]:=0})) || peak[$1]=${memory[$run]}
    if grep -q -e '-archive"' "$work/$1/.holdfast/processes.json"; then
      end=$((SECONDS + run_seconds))
    fi
    ((SECONDS < end)) || break
    sleep 2
    kill -0 "$launcher" 2>/dev/null || fail "the quickstart exited after it was ready; see $log"
  done
  echo "$run: ready in ${seconds[$run]} s, PSS ${memory[$run]} MiB after another $((SECONDS - ready)) s"
  stop
}

ratio() {
  awk "BEGIN { printf \"%.3f\", $1 / $2 }"
}

for side in "${sides[@]}"; do
  [[ $warm_up == no ]] || fill_maven_cache "$side"
  clone "$side"
  measure "$side" first
  measure "$side" restart
  memory[$side]=$(printf '%s\n' "${memory[$side-first]}" "${memory[$side-restart]}" | sort -n | tail -n 1)
done

result=()
if ((${#sides[@]} == 2)); then
  result+=("first_start_ratio=$(ratio "${seconds[current-first]}" "${seconds[baseline-first]}")")
  result+=("restart_ratio=$(ratio "${seconds[current-restart]}" "${seconds[baseline-restart]}")")
  result+=("memory_ratio=$(ratio "${memory[current]}" "${memory[baseline]}")")
fi
printf '\n| Commit | First start | Restart | PSS (larger of both starts) |\n|---|---|---|---|\n'
for side in "${sides[@]}"; do
  echo "| ${commit[$side]} ($side) | ${seconds[$side-first]} s | ${seconds[$side-restart]} s | ${memory[$side]} MiB |"
  result+=("${side}_first_start_s=${seconds[$side-first]}" "${side}_restart_s=${seconds[$side-restart]}")
  result+=("${side}_memory_mib=${memory[$side]}" "${side}_peak_memory_mib=${peak[$side]}")
done
printf '\n%s cores, %s\n' "$(nproc)" "$(uname -sm)"
echo "${result[*]}"
