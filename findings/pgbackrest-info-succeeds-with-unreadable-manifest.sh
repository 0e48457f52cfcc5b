#!/usr/bin/env bash
# pgBackRest 2.55.1 (Debian 13), with PostgreSQL 18.6 (conda-forge).
#
# Expected: info --set, which has to load the backup's manifest, exits with an error if it cannot.
# Observed: with an empty manifest and an empty copy, info reports "status: ok". info --set prints the error, but also
# exits with 0.
#   unable to load backup manifest file '...'
#
# Needs Debian 12 or later, and micromamba. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
run() { unshare --user -- "$@"; }
trap 'run "$work/pg/bin/pg_ctl" -s -D "$work/data" -m immediate stop || true; rm -rf "$work"' EXIT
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

export PGBACKREST_STANZA=main PGBACKREST_PG1_PATH=$work/data PGBACKREST_PG1_SOCKET_PATH=$work PGBACKREST_PG1_USER=postgres \
  PGBACKREST_REPO1_PATH=$work/repository PGBACKREST_LOCK_PATH=$work PGBACKREST_LOG_LEVEL_FILE=off \
  PGBACKREST_REPO1_RETENTION_FULL=9999999
pgbackrest() { run package/usr/bin/pgbackrest "$@"; }
run pg/bin/initdb -D data -U postgres -A trust --no-sync >/dev/null
run pg/bin/pg_ctl -s -D data -l server.log -o "-k $work -c listen_addresses= -c fsync=off" start
pgbackrest stanza-create
pgbackrest backup --type=full --start-fast --no-archive-check --repo1-bundle --compress-type=zst
backup=$(echo repository/backup/main/*F)

truncate -s 0 "$backup/backup.manifest" "$backup/backup.manifest.copy"
pgbackrest version
pgbackrest info | grep 'status: ok'
output=$(pgbackrest info --set="${backup##*/}")
grep 'unable to load backup manifest' <<<"$output"
