#!/bin/sh
# Compares the speed of the recovery core with other implementations. Builds the modules first if their
# sources have changed. For the arguments see --help.
# BENCH_BUILD=no uses the classes as they are. BENCH_JAVA_OPTIONS adds JVM options, for example for a profiler.
# They do not reach separate JVMs, such as workers and the two builds that --baseline compares.
set -eu

bench=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd -P)
root=$(dirname -- "$(dirname -- "$bench")")
stamp=$bench/target/bench.stamp
path=$bench/target/bench-classpath.txt
# This class path also has Spring.
[ "${1:-}" != listener ] || path=$bench/target/startup-classpath.txt

fail() {
  echo "run.sh: $*" >&2
  exit 1
}

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
command -v "$java" >/dev/null 2>&1 || fail "no Java found; install JDK 25 or newer, or set JAVA_HOME"

up_to_date() {
  [ -f "$stamp" ] && [ -f "$path" ] || return 1
  set -- "$root/pom.xml"
  for module in contract stage-api recovery broker test-fixtures kafka stage-support time-stages dns-traffic dns-stages clickhouse-sink jdbc spring-boot formats worker; do
    [ -d "$root/worker-image/$module/target/classes" ] || return 1
    set -- "$@" "$root/worker-image/$module/pom.xml" "$root/worker-image/$module/src/main"
  done
  [ -d "$bench/target/classes" ] || return 1
  set -- "$@" "$bench/pom.xml" "$bench/src/main"
  [ -z "$(find "$@" -newer "$stamp" -print | head -n 1)" ]
}

build() {
  echo "Building …" >&2
  mkdir -p "$bench/target"
  : >"$stamp.new"
  (cd "$root" && ./mvnw -B -q -pl worker-image/bench -am process-test-classes) </dev/null >&2 ||
    fail "the build failed; see above"
  mv "$stamp.new" "$stamp"
}

[ "${BENCH_BUILD:-}" = no ] || up_to_date || build

# The candidates have the JVM flags of a worker in a pod with the default memory limit.
heap='-XX:MaxRAM=384m -XX:MaxRAMPercentage=66 -XX:InitialRAMPercentage=40'
release=$("$java" -version 2>&1 | sed -n 's/^[a-z]* version "\([0-9][0-9]*\).*/\1/p')
# Java 26 warns of MaxRAM, and later releases lack it. These are the sizes that it gives.
if [ "${release:-25}" -ge 26 ]; then
  case ${BENCH_JAVA_OPTIONS:-} in
    *-Xmx* | *MaxHeapSize=* | *MaxRAMPercentage=*) heap= ;;
    *) heap='-Xmx254m -XX:InitialHeapSize=154m' ;;
  esac
fi
# A table of a million rows requires the heap of a pod with a memory limit of 2Gi. By default, a full collection leaves up to
# 5% of garbage in place, which would count as live heap.
[ "${1:-}" != lookup ] || heap='-Xmx1352m -XX:InitialHeapSize=820m -XX:MarkSweepDeadRatio=0'
# shellcheck disable=SC2086
exec "$java" $heap -XX:+UseSerialGC -XX:-UsePerfData "-XX:Flags=$root/worker-image/image/compiler.flags" \
  --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow ${BENCH_JAVA_OPTIONS:-} \
  -Dlogback.configurationFile=logback-bench.xml -cp "$bench/target/classes:$(cat "$path")" io.hamstring.bench.BenchmarkMain "$@"
