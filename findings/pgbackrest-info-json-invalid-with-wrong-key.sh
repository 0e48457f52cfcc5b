#!/usr/bin/env bash
# pgBackRest 2.55.1 (Debian 13), with PostgreSQL 18.6 (conda-forge).
#
# Expected: with the wrong passphrase for an encrypted repository, `info --output=json` fails, or prints valid JSON
# whose status describes the error.
# Observed: it exits with 0. For some passphrases, the status message quotes decrypted bytes without escaping them, so
# the output is not JSON. Which passphrases these are depends on the repository's random salt.
#
# Needs Debian 12 or later, micromamba and python3. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
run() { unshare --user -- "$@"; }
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

export PGBACKREST_STANZA=main PGBACKREST_PG1_PATH=$work/data PGBACKREST_REPO1_PATH=$work/repository \
  PGBACKREST_LOCK_PATH=$work PGBACKREST_LOG_LEVEL_FILE=off PGBACKREST_REPO1_CIPHER_TYPE=aes-256-cbc
run pg/bin/initdb -D data -U postgres -A trust --no-sync >/dev/null
PGBACKREST_REPO1_CIPHER_PASS=right run package/usr/bin/pgbackrest stanza-create --no-online

is_json() {
  PGBACKREST_REPO1_CIPHER_PASS=$1 run package/usr/bin/pgbackrest info --output=json >output || exit 1
  python3 -m json.tool output >/dev/null 2>&1
}
is_json right
invalid=0
for attempt in $(seq 30); do
  is_json "wrong-$attempt" || invalid=$((invalid + 1))
done
echo "wrong_passphrases=30 nonzero_exits=0 invalid_json=$invalid"
((invalid > 0))
