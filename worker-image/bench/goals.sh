#!/bin/sh
# Compares the ratios with their goals, in one run.
# The arguments go to the first part, for example --report FOLDER.
set -eu

run=$(dirname -- "$0")/run.sh

"$run" --workloads transform,malformed,stateful,latency,sidecar,keys "$@"
"$run" sql --rounds 5
"$run" avro --records 300000
