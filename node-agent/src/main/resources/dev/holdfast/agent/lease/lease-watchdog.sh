#!/bin/sh
# Usage: lease-watchdog.sh LEASE_FILE DATA_DIRECTORY
# Kills the PostgreSQL server when its lease expires. Runs as a separate process, so that the lease is enforced even if
# the agent is killed. Exits when the lease file is deleted, or when the lease has expired and no server is running.
# The only external command is sleep, so that it also works on a degraded host.
lease=$1
data=$2

# Sets $now to the time since boot in hundredths of a second, including time spent suspended.
read_clock() {
    read -r uptime rest < /proc/uptime
    fraction=${uptime#*.}
    now=$((${uptime%.*} * 100 + 1$fraction - 100))
}

# Excludes zombies, which still have a name but an empty command line.
is_postgres() {
    cmdline=
    read -r cmdline < "/proc/$1/cmdline"
    [ -n "$cmdline" ] && read -r name < "/proc/$1/comm" && { [ "$name" = postgres ] || [ "$name" = postmaster ]; }
}

# Root needs CAP_SYS_PTRACE, which containers lack, to read the working directory of another user's process. Without it,
# this matches the postmaster in postmaster.pid, its children, and orphaned backends. An orphan may belong to another
# server, but is about to exit in any case. PostgresProcesses.java applies the same rules.
belongs_to_server() {
    if [ -e "/proc/$1/cwd" ]; then
        [ "/proc/$1/cwd" -ef "$data" ]
    elif is_postgres "$1" && read -r status < "/proc/$1/stat"; then
        title=$cmdline
        status=${status##*) ? }
        parent=${status%% *}
        if is_postgres "$parent"; then
            [ "$parent" = "$postmaster" ]
        else
            [ "$1" = "$postmaster" ] || [ "${title#postgres: }" != "$title" ]
        fi
    else
        false
    fi
}

kill_process() {
    if belongs_to_server "$1" && kill -KILL "$1"; then
        killed=$((killed + 1))
    fi
}

# Kills every process of the server. The postmaster is suspended first, so that it cannot fork, and killed last, because
# its children are identified by their parent.
kill_server() {
    killed=0
    postmaster=none
    if read -r postmaster < "$data/postmaster.pid" && belongs_to_server "$postmaster"; then
        kill -STOP "$postmaster"
    fi
    for process in /proc/[0-9]*; do
        [ "$process" = "/proc/$postmaster" ] || kill_process "${process#/proc/}"
    done
    kill_process "$postmaster"
    if [ "$killed" -gt 0 ]; then
        echo "lease expired at $deadline; killed $killed processes in $data at $now"
    fi
} 2> /dev/null

while read -r boot deadline < "$lease"; do
    read_clock
    remaining=$((deadline - now))
    if [ "$remaining" -le 0 ]; then
        kill_server
        [ "$killed" -gt 0 ] || exit 0
        sleep 1
    elif [ "$remaining" -ge 100 ]; then
        sleep 1
    elif [ "$remaining" -ge 10 ]; then
        sleep "0.$remaining"
    else
        sleep "0.0$remaining"
    fi
done 2> /dev/null
