#!/usr/bin/env bash
# HAProxy 2.6.12 (Debian 12).
#
# Expected: with "observe layer7 error-limit 3 on-error mark-down", a server that responds with 503 three times is down.
# Observed: a response that "retry-on" repeats on another server does not count, so the failing server stays up and keeps
# getting its share of the requests. Without "retry-on", it is down after three. Source: issue 2679 of haproxy/haproxy.
#   retry-on none: DOWN
#   retry-on 503: UP
#
# Needs Debian 12 with the libraries of its haproxy package, and curl. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
cd "$work"
pid=
trap '[ -z "$pid" ] || kill "$pid"; rm -rf "$work"' EXIT

apt-get download -qq 'haproxy=2.6.12-*' 2>/dev/null
dpkg-deb -x haproxy_*.deb package

observe() {
  cat >haproxy.cfg <<CONFIG
defaults
  mode http
  timeout connect 1s
  timeout client 5s
  timeout server 5s
frontend failing
  bind unix@$work/failing.sock
  http-request return status 503
frontend working
  bind unix@$work/working.sock
  http-request return status 200
listen proxy
  bind unix@$work/proxy.sock
  stats uri /stats
  balance roundrobin
  option redispatch 1
  retry-on $1
  default-server check inter 1h fastinter 1h downinter 1h observe layer7 error-limit 3 on-error mark-down
  server failing unix@$work/failing.sock
  server working unix@$work/working.sock
CONFIG
  package/usr/sbin/haproxy -db -q -f haproxy.cfg 2>/dev/null &
  pid=$!
  sleep 2
  curl -s --unix-socket proxy.sock 'http://proxy/[1-20]' >/dev/null
  state=$(curl -s --unix-socket proxy.sock 'http://proxy/stats;csv' | awk -F, '$2 == "failing" { print $18 }')
  kill "$pid"
  wait "$pid" || true
  pid=
  echo "retry-on $1: $state"
}

observe none
[ "$state" = DOWN ]
observe 503
[ "$state" = UP ]
