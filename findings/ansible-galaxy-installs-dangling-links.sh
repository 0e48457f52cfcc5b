#!/usr/bin/env bash
# ansible-core 2.20, ansible-galaxy collection install.
#
# Expected: a collection has the same files whether it is installed from its directory or from the archive that
# `ansible-galaxy collection build` makes of that directory.
# Observed: the archive has the content of a file that is a symbolic link to outside the collection. An installation from
# the directory copies the relative link, which then has no target. Both report success.
#   archive: readable
#   directory: dangling
#
# Needs micromamba. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

micromamba create -y -q -p "$work/tools" -c conda-forge ansible-core=2.20 >/dev/null
export PATH=$work/tools/bin:$PATH LC_ALL=C.UTF-8 ANSIBLE_HOME=$work/home
galaxy() { ansible-galaxy collection "$@" </dev/null 2>&1 | cat >>galaxy.log; }

mkdir -p source/collection/roles/demo/files
echo 'echo hello' >source/script
ln -s ../../../../script source/collection/roles/demo/files/script
touch source/collection/README.md
echo '{namespace: example, name: demo, version: 1.0.0, readme: README.md, authors: [Example]}' >source/collection/galaxy.yml

galaxy build source/collection
galaxy install -p archive example-demo-1.0.0.tar.gz
galaxy install -p directory source/collection
for origin in archive directory; do
  file=$origin/ansible_collections/example/demo/roles/demo/files/script
  if [ -e "$file" ]; then echo "$origin: readable"; elif [ -L "$file" ]; then echo "$origin: dangling"; fi
done | tee observed
diff observed - <<<$'archive: readable\ndirectory: dangling'
