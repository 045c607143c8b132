#!/usr/bin/env bash
# Measures the monitoring sink with a real broker and Debian's ClickHouse: sink-throughput.sh [--rows N] [--batch-size N] [--kafka-batch-size N] [--runs N].
set -euo pipefail
cd "$(dirname "$0")"
../../mvnw -B -q -f ../../pom.xml -pl worker-image/bench -am process-test-classes
exec java -Xmx768m -XX:+UseSerialGC -Dlogback.configurationFile=logback-bench.xml \
  -cp "../bench/target/classes:$(cat ../bench/target/bench-classpath.txt)" io.hamstring.bench.sink.SinkThroughputMain "$@"
