#!/bin/sh
# Measures three separate runs, in about an hour, and writes their medians and ranges into the performance page.
# Their number and length are fixed, and each one counts. The reports are in target/bench-runs. Needs python3.
# It takes no arguments; for other measurements see run.sh --help.
set -eu
cd "$(dirname -- "$0")/../.."
[ $# -eq 0 ] || { sed -n 's/^# //p' worker-image/bench/publish.sh >&2 && exit 2; }
command -v python3 >/dev/null || { echo "publish.sh: install python3" >&2 && exit 1; }

run=worker-image/bench/run.sh
reports=target/bench-runs

rm -rf $reports
for number in 1 2 3; do
  $run --workloads transform,stateful,orders --rounds 5 --report $reports/peers-$number
  # The adaptive warm-up can end after two rounds, while the latency is still falling.
  $run --workloads latency --only default,10ms-default --warm-up-rounds 16 --rounds 3 --seconds 2 --report $reports/latency-$number
  $run --workloads slow,sidecar --only parallel,python --rounds 4 --seconds 2 --report $reports/calls-$number
done
$run pool --page operator/docs/performance.md $reports/*
