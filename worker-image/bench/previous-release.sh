#!/bin/sh
# Compares the throughput of this checkout with the previous release, in one run of about 15 minutes:
# default settings, large batches, a stateful stage, JSON and Python. A low ratio is reported, but does not fail the run.
# Requires python3 and a full clone. The report is written to target/previous-release.
set -eu
cd "$(dirname -- "$0")/../.."
[ $# -eq 0 ] || { sed -n 's/^# //p' worker-image/bench/previous-release.sh >&2 && exit 2; }

.ci/released
(cd target/released && ./mvnw -B -q -pl worker-image/worker -am process-test-classes)
# Python runs half as many rounds, and an interval requires five.
exec worker-image/bench/run.sh --baseline target/released --workloads transform,batches,stateful,orders,sidecar \
  --only default,python --rounds 9 --seconds 1.5 --report target/previous-release
