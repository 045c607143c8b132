#!/usr/bin/env bash
# Measures how long "hamstring run" takes for the eight records of a new Python project.
#
#   operator/cli/start-time.sh PACKAGE_FOLDER...
#
# Each unpacked package begins with an empty cache, and runs four times. The packages take turns.
set -euo pipefail

[ $# -gt 0 ] || { echo "usage: $0 PACKAGE_FOLDER..." >&2 && exit 2; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

for run in 1 2 3 4; do
  for number in $(seq $#); do
    package=${!number}
    project=$work/$number/orders
    export XDG_CACHE_HOME=$work/$number/cache
    [ -d "$project" ] || "$package/bin/hamstring" new "$project" --language python >/dev/null
    TIMEFORMAT="run $run: %1R s, CPU %1U + %1S s, $package"
    time "$package/bin/hamstring" run "$project/pipeline.yaml" --once --input "$project/orders.jsonl" \
      --input-format records --output "$project/output" >/dev/null
    [ "$(wc -l <"$project/output/customer-totals.jsonl")" -eq 7 ] || { echo "the run has not written seven totals" >&2 && exit 1; }
  done
done
