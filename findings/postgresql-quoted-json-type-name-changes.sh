#!/usr/bin/env bash
# PostgreSQL 16.14 and 18.6 (conda-forge).
#
# Expected: with quote_all_identifiers, two versions give a built-in type the same name, so their catalogs can be compared.
# Observed: of the built-in types that both have, json and its array differ. The later version ignores the parameter.
#   16: "json" "pg_catalog"."json"
#   18: json json
#
# Needs micromamba, and user namespaces when run as root. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
as_user=()
[ "$(id -u)" != 0 ] || as_user=(unshare --user --)

# Prints the name of each built-in type from format_type and from pg_identify_object.
names() {
  micromamba create -y -q -p "$work/$1" -c conda-forge "postgresql=$1" >/dev/null
  "${as_user[@]}" "$1/bin/initdb" -D "data-$1" -U postgres --no-sync >/dev/null 2>&1
  "${as_user[@]}" "$1/bin/postgres" --single -D "data-$1" -c quote_all_identifiers=on postgres >/dev/null <<SQL
COPY (SELECT typname, format_type(oid, NULL), (pg_identify_object(tableoid, oid, 0)).identity FROM pg_type WHERE oid < 10000) TO '$work/$1.txt'
SQL
  LC_ALL=C sort "$1.txt"
}

names 16.14 >old
names 18.6 >new
differences=$(LC_ALL=C join -t $'\t' old new | awk -F '\t' '$2 != $4 || $3 != $5 { print $1 ":", $2, $3, "became", $4, $5 }')
echo "$differences"
[ "$differences" = '_json: "json"[] "pg_catalog"."json"[] became json[] json[]
json: "json" "pg_catalog"."json" became json json' ]
