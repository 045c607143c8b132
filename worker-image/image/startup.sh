#!/usr/bin/env bash
# Measures how long the worker and the operator take to start, compared to a JVM that only joins a consumer group:
# startup.sh [--rounds N] [--bound]. Each process has its own CPU core and starts with the files of its image; the broker and the
# API server use another core. With --bound the script fails if a start exceeds its limit. startup.sh --idle [ROUNDS] measures
# what an idle worker costs. Needs Linux and two cores. Existing builds are reused.
set -euo pipefail
cd "$(dirname "$0")/../.."

for module in worker-image/worker operator; do
  [ -e $module/target/image/app/classes.jsa ] || { ./mvnw -B -q -Pimage -DskipTests package; break; }
done
[ -e worker-image/bench/target/startup-classpath.txt ] || ./mvnw -B -q -pl worker-image/bench -am process-test-classes
main=StartupMain
if [ "${1:-}" = --idle ]; then main=IdleMain; shift; fi
path=$(cat worker-image/bench/target/startup-classpath.txt)
exec taskset -c 0 java -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.configurationFile=logback-bench.xml \
  -Dhamstring.root="$PWD" -cp "worker-image/bench/target/classes:$path" \
  "io.hamstring.bench.startup.$main" "$@"
