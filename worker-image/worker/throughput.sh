#!/usr/bin/env bash
# Measures the throughput of the stages with real workers and a real broker: throughput.sh [--only stages|chain|latency] [--runs N] [--lines N].
# With --released, each run also measures the workers of the last release, and the ratios are printed.
set -euo pipefail
cd "$(dirname "$0")"
[ "${BENCH_BUILD:-}" = no ] || ../../mvnw -B -q -f ../../pom.xml -pl worker-image/bench -am process-test-classes

arguments=()
for argument in "$@"; do
  if [ "$argument" = --released ]; then
    ../../.ci/released
    released=$(cd ../../target/released && pwd)
    built=$released/worker-image/worker/target
    [ -e "$built/worker-classpath.txt" ] || (cd "$released" && ./mvnw -B -q -pl worker-image/worker -am process-test-classes)
    argument=--baseline=$built/classes:$(cat "$built/worker-classpath.txt")
  fi
  arguments+=("$argument")
done
exec java -Xmx768m -XX:+UseSerialGC -Dlogback.configurationFile=logback-bench.xml \
  -cp "../bench/target/classes:$(cat ../bench/target/bench-classpath.txt)" io.hamstring.bench.throughput.ThroughputMain ${arguments[@]+"${arguments[@]}"}
