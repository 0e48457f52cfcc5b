#!/usr/bin/env bash
# pg_dump 18.6 (conda-forge).
#
# Expected: --quote-all-identifiers changes only how names are written, so both dumps restore the same database.
# Observed: a database whose schema public has no comment is dumped with a statement that removes the default comment.
# With the option, that statement is missing, and the restored schema has the comment "standard public schema".
#   default: COMMENT ON SCHEMA public IS '';
#   quoted:
#
# Needs micromamba, and user namespaces when run as root. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
cd "$work"
as_user=()
[ "$(id -u)" != 0 ] || as_user=(unshare --user --)
trap '"${as_user[@]}" pg/bin/pg_ctl -D data -s -m immediate stop || true; rm -rf "$work"' EXIT

micromamba create -y -q -p "$work/pg" -c conda-forge postgresql=18.6 >/dev/null
"${as_user[@]}" pg/bin/initdb -D data -U postgres --no-sync >/dev/null 2>&1
"${as_user[@]}" pg/bin/pg_ctl -D data -s -l log -o "-c listen_addresses= -k $work" start
export PGHOST=$work PGUSER=postgres
pg/bin/psql -qc 'COMMENT ON SCHEMA public IS NULL'

default=$(pg/bin/pg_dump | sed -n '/^COMMENT ON SCHEMA/p')
quoted=$(pg/bin/pg_dump --quote-all-identifiers | sed -n '/^COMMENT ON SCHEMA/p')
printf 'default: %s\nquoted: %s\n' "$default" "$quoted"
[ "$default" = "COMMENT ON SCHEMA public IS '';" ] && [ -z "$quoted" ]
