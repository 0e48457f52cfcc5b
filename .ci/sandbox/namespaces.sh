# shellcheck shell=bash disable=SC2154
# Sourced by ./kubernetes and ./docker, with $dir and $self set. Needs root, Debian 12 and cgroup v1.
# A sandbox has its own network (isolated), mounts and pids, and cgroups below the caller's, whose limits still apply.
export PATH="$dir/conda/bin:$dir/deb/usr/bin:$dir/deb/usr/sbin:$PATH"
cgroups=/sys/fs/cgroup

unpack_debs() { # Nothing is installed on the machine.
  mkdir -p "$dir/deb"
  (cd "$dir/deb" && apt-get -qq -o APT::Sandbox::User=root download "$@" iptables libip4tc2 libip6tc2 libxtables12 \
    libnetfilter-conntrack3 libnfnetlink0 libnftnl11 && for f in *.deb; do dpkg -x "$f" . && rm "$f"; done)
  for f in ip{,6}tables{,-save,-restore}; do ln -sf xtables-nft-multi "$dir/deb/usr/sbin/$f"; done
}

alive() { grep -qsF "$dir" "/proc/$(cat "$dir/state/pid" 2>/dev/null || echo none)/cmdline"; }
inside() {
  if [ "${CURRENT_SANDBOX-}" = "$dir" ]; then
    "$@"
  else
    nsenter -t "$(cat "$dir/state/pid")" -n -m -p -u -i env -C "$PWD" CURRENT_SANDBOX="$dir" "$@"
  fi
}
await() {
  local end=$((SECONDS + 120))
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < end)) || { echo "timed out waiting for: $*; see $dir/log" >&2; return 1; }
    sleep 0.5
  done
}

open_sandbox() { # Runs `$self boot $dir` as its pid 1.
  [ -d $cgroups/memory ] || { echo "written for cgroup v1; elsewhere use kind or Docker" >&2; exit 1; }
  if alive; then echo "already up" >&2; exit 1; fi
  close_sandbox
  rm -rf "$dir/log"
  mkdir -p "$dir"/state/{lib,log,etc,etc-work} "$dir/log"
  (
    while IFS=: read -r _ kind path; do
      kind=${kind#name=}
      own=$cgroups/${kind:-unified}${path%/}/sandbox-$$
      mkdir "$own" && echo "$own" >>"$dir/state/cgroups"
      if [ "$kind" = cpuset ]; then for f in cpus mems; do cat "$own/../cpuset.$f" >"$own/cpuset.$f"; done; fi
      # By default the whole sandbox would get the CPU share of one outside thread.
      if [ "$kind" = cpu ]; then echo 8192 >"$own/cpu.shares"; fi
      echo $BASHPID >"$own/cgroup.procs"
    done <<<"$(cat /proc/self/cgroup)"
    exec setsid -f env -i PATH="$PATH" unshare -nmpuiC --fork bash "$self" boot "$dir"
  ) </dev/null >"$dir/log/boot" 2>&1
  await test -e "$dir/state/initialized"
}

initialize_sandbox() { # Runs first, as pid 1.
  [ $$ = 1 ] || exit 1
  cd "$dir/state"
  read -r pid _ </proc/self/stat && echo "$pid" >pid
  mount -n -t tmpfs tmpfs /run
  mount -t proc proc /proc
  # Only the kernel parameters of this network namespace are writable.
  mount --bind /proc/sys /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,ro /proc/sys
  umount -l /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs tmpfs $cgroups
  for kind in $(cut -d: -f2 /proc/self/cgroup); do
    mount --mkdir -t cgroup -o "${kind/name=/none,name=}" cgroup "$cgroups/${kind#name=}"
  done
  mount --bind lib /var/lib
  mount --bind log /var/log
  mount -t overlay -o "lowerdir=/etc,upperdir=$PWD/etc,workdir=$PWD/etc-work" overlay /etc
  mount --make-rshared /
  rm -f /etc/resolv.conf && echo 'nameserver 127.0.0.1' >/etc/resolv.conf
  hostname local && echo '127.0.0.1 localhost local' >/etc/hosts
  ip link set lo up
  export LD_LIBRARY_PATH=$dir/deb/usr/lib/$(uname -m)-linux-gnu
  export XTABLES_LIBDIR=$LD_LIBRARY_PATH/xtables
  touch initialized
}

supervise() { # Keeps a program running, except while state/NAME.stopped exists.
  while :; do
    [ -e "$1.stopped" ] || { "$@" >>"$dir/log/$1" 2>&1 & echo $! >"$1.pid"; wait $! || true; }
    sleep 1
  done &
}

close_sandbox() { # Killing pid 1 removes all processes, mounts and links.
  [ -e "$dir/state/cgroups" ] || return 0
  if alive; then kill -KILL "$(cat "$dir/state/pid")"; fi
  for own in $(cat "$dir/state/cgroups" 2>/dev/null); do
    [ ! -d "$own" ] || await find "$own" -depth -type d -delete
  done
  rm -rf --one-file-system "$dir/state"
}
