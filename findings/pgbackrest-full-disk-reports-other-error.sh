#!/usr/bin/env bash
# pgBackRest 2.55.1 (Debian 13), with PostgreSQL 18.6 (conda-forge).
#
# Expected: a backup that fills its repository fails with "No space left on device".
# Observed: if the last write is partial, the error has the number and text of an earlier, unrelated system call.
#   unable to write '.../bundle/1': [2] No such file or directory
# The incomplete backup stays in the repository and keeps it full.
#
# Needs Debian 12 or later, micromamba, and root for a small tmpfs. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
run() { unshare --user -- "$@"; }
trap 'run "$work/pg/bin/pg_ctl" -s -D "$work/data" -m immediate stop || true; umount "$work/repository"; rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
mkdir -p lists/partial repository
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | sed -n 1p)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
apt=(apt-get -qq -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$work/lists"
  -o "Dir::Cache=$work" -o APT::Sandbox::User=root)
"${apt[@]}" update
"${apt[@]}" download pgbackrest=2.55.1-1
dpkg -x pgbackrest_*.deb package

mount -t tmpfs -o size=1m tmpfs repository
export PGBACKREST_STANZA=main PGBACKREST_PG1_PATH=$work/data PGBACKREST_PG1_SOCKET_PATH=$work PGBACKREST_PG1_USER=postgres \
  PGBACKREST_REPO1_PATH=$work/repository PGBACKREST_LOCK_PATH=$work PGBACKREST_LOG_LEVEL_FILE=off
run pg/bin/initdb -D data -U postgres -A trust --no-sync >/dev/null
run pg/bin/pg_ctl -s -D data -l server.log -o "-k $work -c listen_addresses=" start
run package/usr/bin/pgbackrest stanza-create
output=$(run package/usr/bin/pgbackrest backup --start-fast --no-archive-check --repo1-bundle --compress-type=zst \
  --job-retry=0 2>&1) && exit 1

grep 'unable to write' <<<"$output" | sed "s|$work||g"
echo "free=$(df --output=avail repository | tail -n 1 | tr -d ' ')"
grep -q 'unable to write.*No such file or directory' <<<"$output"
[ "$(df --output=avail repository | tail -n 1)" -eq 0 ]
