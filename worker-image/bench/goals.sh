#!/bin/sh
# Measures the ratios of the performance page in about 17 minutes, with few rounds.
# The arguments go to the first part, for example --report FOLDER.
set -eu

run=$(dirname -- "$0")/run.sh

"$run" --workloads transform,stateful,latency,sidecar,keys --rounds 5 --seconds 1.5 "$@"
"$run" sql --rounds 5
"$run" avro --records 300000
