#!/bin/sh
# Usage: testing/benchmarks/plot.sh FAILOVER_FOLDER NODEKILL_FOLDER
# Draws the plots in docs/images from the --folder of "failover.sh --patroni" and of nodekill.sh. Needs gnuplot 5.4.
set -eu
if [ $# != 2 ] || [ ! -f "$1/outages.csv" ] || [ ! -f "$2/latencies.csv" ]; then
  sed -n '2,3s/^# //p' "$0" >&2
  exit 2
fi
images=$(dirname "$0")/../../docs/images
faults=$(awk -F, 'NR > 1 && !seen[$2]++ { printf "%s ", $2 }' "$1/outages.csv")

gnuplot <<END
set datafile separator comma
set datafile missing NaN
set key above autotitle columnhead
set border 3 linecolor "#666666"
set tics nomirror
set grid linecolor "#cccccc"
do for [i = 1:4] { set linetype i linecolor rgb word("#0072b2 #d55e00 #009e73 #cc79a7", i) linewidth 2 }
set linetype 3 dashtype 2

set terminal svg size 800,320 font "sans-serif,13" background "white"
set output "$images/failover-outage.svg"
set xlabel "Write outage of each run (s, logarithmic)"
set logscale x
set xtics (0.2, 0.5, 1, 2, 5, 10, 20, 50)
faults = "$faults"
set ytics ()
do for [n = 1:words(faults)] { set ytics add (word(faults, n) n) }
row(fault) = sum [n = 1:words(faults)] (fault eq word(faults, n) ? n : 0)
plot [0.1:50 < *][words(faults) + 0.5:0.5] for [i = 1:2] "$1/outages.csv" \
  using (strcol(1) eq word("holdfast patroni", i) ? column(3) / 1000 : NaN):(row(strcol(2)) + 0.24 * (i - 1.5)) \
  with points pointtype 8 - 2 * i title word('Holdfast "Patroni with its shortest timeouts"', i)

set terminal svg size 800,560
set output "$images/node-failure-latency.svg"
unset logscale
set logscale y
set xtics autofreq
set ytics autofreq
set ylabel "Slowest request (ms)"
set multiplot layout 2,1
do for [panel = 1:2] {
  set xlabel "Time (s); one of four nodes is " . word("killed frozen", panel) . " at 3 s"
  selected(proxy) = strcol(1) eq proxy && strcol(2) eq word("kill freeze", panel)
  plot [0:*][1:20000] for [i = 1:4] "$2/latencies.csv" \
    using (column(3) / 1000):(selected(word("holdfast haproxy nginx scg", i)) ? column(4) / 1000 : NaN) \
    with steps title word('Holdfast HAProxy nginx "Spring Cloud Gateway"', i)
  unset key
}
unset multiplot
END
