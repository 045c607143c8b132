#!/usr/bin/env bash
# Measures the round trip of 50 log lines to a sidecar: sidecar-round-trip.sh [PORT of a running sidecar].
set -euo pipefail
cd "$(dirname "$0")"
../../mvnw -B -q -f ../../pom.xml -pl worker-image/bench -am process-test-classes
exec java -Xmx256m -XX:+UseSerialGC -Dlogback.configurationFile=logback-bench.xml \
  -cp "../bench/target/classes:$(cat ../bench/target/bench-classpath.txt)" io.hamstring.bench.sidecar.SidecarRoundTripMain "$@"
