#!/bin/sh
# Checks that power cuts of one site or of all lose no acknowledged write and need no operator.
# Needs Linux, root, iproute2, xfsprogs, etcd and pgBackRest. See --help.
set -eu
. "$(dirname "$0")/launch.sh"
launch chaos.PowerLossBenchmark "$@"
