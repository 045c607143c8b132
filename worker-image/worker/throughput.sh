#!/usr/bin/env bash
# Measures the throughput of the stages with real workers and a real broker: throughput.sh [--only stages|chain|latency] [--runs N] [--lines N].
set -euo pipefail
cd "$(dirname "$0")"
../../mvnw -B -q -f ../../pom.xml -pl worker-image/bench -am process-test-classes
exec java -Xmx768m -XX:+UseSerialGC -Dlogback.configurationFile=logback-bench.xml \
  -cp "../bench/target/classes:$(cat ../bench/target/bench-classpath.txt)" io.hamstring.bench.throughput.ThroughputMain "$@"
