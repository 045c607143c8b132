# For run-local.sh and drill.sh: builds what is missing or older than its sources; launch MAIN [ARGUMENT]...
# then runs a program of the Maven module in the folder $module.

samples=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd -P)
program=$(basename -- "$0")
root=$(dirname -- "$samples")
target=$root/$module/target
stamp=$target/launch.stamp
run_path=$target/${module##*/}-classpath.txt
worker_path=$root/worker-image/worker/target/worker-classpath.txt

fail() {
  echo "$program: $*" >&2
  exit 1
}

# Answers before anything is built. HelpTest checks that the files describe all options.
for argument; do
  case $argument in
    -h | --help) exec cat "$root/$module/help/$program.txt" ;;
    -*) ;;
    *.yaml | *.yml) [ -r "$argument" ] || fail "$argument is not a readable file" ;;
  esac
done

# Java takes the encoding of paths from the locale, and the POSIX locale has only ASCII.
case $(locale charmap 2>/dev/null) in ANSI_X3.4-1968 | US-ASCII | ASCII) export LC_ALL=C.UTF-8 ;; esac

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
command -v "$java" >/dev/null 2>&1 || fail "no Java found; install JDK 25 or newer, or set JAVA_HOME"

modules="$module crds operator operator/convert operator/cli worker-image/contract worker-image/stage-api worker-image/recovery worker-image/broker worker-image/kafka
  worker-image/stage-support worker-image/dns-traffic worker-image/dns-stages worker-image/clickhouse-sink worker-image/jdbc
  worker-image/time-stages
  worker-image/aws-login worker-image/formats worker-image/worker"

up_to_date() {
  [ -f "$stamp" ] && [ -f "$run_path" ] && [ -f "$worker_path" ] || return 1
  set -- "$root/pom.xml"
  for needed in $modules; do
    [ -d "$root/$needed/target/classes" ] || return 1
    set -- "$@" "$root/$needed/pom.xml"
    [ ! -d "$root/$needed/src/main" ] || set -- "$@" "$root/$needed/src/main"
  done
  [ -z "$(find "$@" -newer "$stamp" -print | head -n 1)" ]
}

build() {
  command -v "${JAVA_HOME:+$JAVA_HOME/bin/}javac" >/dev/null 2>&1 ||
    fail "no javac found; building needs a JDK 25 or newer"
  echo "Building (the first time this fetches what is needed; it takes some minutes) …" >&2
  mkdir -p "$target"
  : >"$stamp.new"
  (cd "$root" && ./mvnw -B -q -pl "$module" -am -Dassembly.skipAssembly test-compile) </dev/null >&2 ||
    fail "the build failed; see above"
  mv "$stamp.new" "$stamp"
}

up_to_date || build

# launch MAIN [ARGUMENT]...
launch() {
  exec "$java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
    --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow \
    -Dsun.net.httpserver.nodelay=true -Dlogback.configurationFile=logback-local-run.xml \
    -cp "$target/classes:$(cat "$run_path")" "$@"
}
