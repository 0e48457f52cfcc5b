#!/usr/bin/env bash
# pgBackRest 2.55.1 (Debian 13), with PostgreSQL 18.6 (conda-forge).
#
# Expected: verify fails with an error when it cannot open a file, and calls a backup invalid only if it is damaged.
# Observed: while one bundle of an intact backup is not readable, verify exits with 0 and reports the backup as invalid,
# with no missing file and no wrong checksum. Once the bundle is readable again, the same backup is valid.
#   backup: ..., status: invalid, total files checked: 968, total valid files: 212
#     missing: 0, checksum invalid: 0, size invalid: 0, other: 756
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

verify() { pgbackrest verify --job-retry=0 --output=text --verbose --log-level-console=off; }
pgbackrest version
chmod 000 "$backup/bundle/1"
output=$(verify)
grep 'status: invalid' <<<"$output"
grep 'missing: 0, checksum invalid: 0, size invalid: 0, other: [1-9]' <<<"$output"
chmod 640 "$backup/bundle/1"
verify | grep 'status: valid'
