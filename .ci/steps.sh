# shellcheck shell=bash
# What .ci/run and .ci/nightly share: steps with a time limit and a log, and the summary. Runs in the root of the project.

logs=$PWD/target/ci
mkdir -p "$logs"
failures=() failed_logs=() skipped_steps=() reports=()

export PATH=$PATH:$PWD/target/tools/bin
export MAVEN_ARGS="-B -ntp --fail-at-end ${MAVEN_ARGS:-}"
# Whatever a step starts carries this mark or belongs to the step's process group: an environment
# can be cleared and a group can be left, but nothing here does both.
export HAMSTRING_CI_RUN="$$-$RANDOM$RANDOM"

say() { printf '%s\n' "$*"; }

# left_over GROUP: pids of that process group, or with our mark; not this script and its subshells.
left_over() {
  local group=$1 folder pid stat state pgrp
  for folder in /proc/[0-9]*; do
    pid=${folder#/proc/}
    [[ $pid != "$$" && $pid != "$BASHPID" ]] || continue
    stat=$(<"$folder/stat") || continue
    # After the command's name in brackets: state, parent, group. Z is dead and not yet waited for.
    read -r state _ pgrp _ <<<"${stat##*) }"
    [ "$state" != Z ] || continue
    if [ "$pgrp" = "$group" ] ||
      grep -zqx "HAMSTRING_CI_RUN=$HAMSTRING_CI_RUN" "$folder/environ"; then
      echo "$pid"
    fi
  done 2>/dev/null
}

# What a step leaves running is a failure; it is named, and ended by its pid.
nothing_left() {
  local step=$1 group=$2 deadline=$((SECONDS + 10)) pids pid
  while pids=$(left_over "$group") && [ -n "$pids" ] && [ "$SECONDS" -lt "$deadline" ]; do sleep 1; done
  [ -n "$pids" ] || return 0
  for pid in $pids; do
    say "left by $step: $pid $(tr '\0' ' ' <"/proc/$pid/cmdline" 2>/dev/null | cut -c1-200)"
    kill -9 "$pid" 2>/dev/null || true
  done
  failures+=("$step left processes")
}

# step NAME MINUTES PATTERN COMMAND...: the whole output goes to a file, lines that match PATTERN
# also to the console. When the command fails, the end of the file follows at the end of the run.
step() {
  local name=$1 minutes=$2 pattern=$3 began=$SECONDS status=0 pid
  shift 3
  say "== $name: $*"
  : >"$logs/$name.log"
  # Into a file, not a pipe: a process that is left would hold a pipe open. timeout leads a process
  # group of its own.
  timeout -k 30 "${minutes}m" "$@" </dev/null >"$logs/$name.log" 2>&1 &
  pid=$!
  tail -n +1 -s 0.5 -f --pid="$pid" "$logs/$name.log" | grep -E --line-buffered "$pattern" || true
  wait "$pid" || status=$?
  if [ "$status" -ne 0 ]; then
    failed_logs+=("$logs/$name.log")
    failures+=("$name ended with $status")
  fi
  mapfile -t -O ${#skipped_steps[@]} skipped_steps < <(sed -n "s/^skip: /$name: /p" "$logs/$name.log")
  nothing_left "$name" "$pid"
  say "== $name took $((SECONDS - began)) s"
}

maven_lines='^\[(ERROR|WARNING)\]|Tests run:.*[0-9]$|^\[INFO\] (BUILD|Hamstring.* (SUCCESS|FAILURE|SKIPPED))'

# maven NAME MINUTES ARGUMENT...
maven() { step "$1" "$2" "$maven_lines" ./mvnw -B "${@:3}"; }

# maven_tests NAME MINUTES ARGUMENT...
maven_tests() { test_step "$1" "$2" ./mvnw -B "${@:3}"; }

# test_step NAME MINUTES COMMAND...: also keeps Maven's test reports, because a later step can run other tests of the same class.
test_step() {
  local folder=$logs/$1-reports report before=${#reports[@]}
  rm -rf "$folder" ./*/target/surefire-reports ./*/*/target/surefire-reports
  mkdir "$folder"
  step "$1" "$2" "$maven_lines" "${@:3}"
  for report in ./*/target/surefire-reports/TEST-*.xml ./*/*/target/surefire-reports/TEST-*.xml; do
    [ -e "$report" ] || continue
    cp --parents "$report" "$folder"
    reports+=("$folder/$report")
  done
  [ ${#reports[@]} -gt "$before" ] || failures+=("$1 ran no test")
}

# Prints the result of all steps, and fails unless they passed.
summary() {
  local results=$logs/tests.txt line passed failed skipped
  for line in "${failed_logs[@]}"; do
    say "-- the end of ${line#"$PWD/"}:"
    tail -n 40 "$line"
  done
  say "== took $SECONDS s"
  awk -f .ci/test-results.awk "${reports[@]}" </dev/null >"$results"
  grep -v '^passed:' "$results" || true
  passed=$(grep -c '^passed' "$results" || true)
  failed=$(grep -c '^failed' "$results" || true)
  skipped=$(grep -c '^skipped' "$results" || true)
  [ "$failed" -eq 0 ] || failures+=("$failed tests failed")
  # The user of a GitHub job is not root, but can install everything.
  if [ -n "${GITHUB_ACTIONS:-}" ]; then
    ! grep -q '^skipped:' "$results" && [ ${#skipped_steps[@]} -eq 0 ] || failures+=("tests or steps were skipped")
  elif [ "$skipped" -gt 0 ] && [ "$(id -u)" = 0 ] && [ ${#skipped_steps[@]} -eq 0 ]; then
    failures+=("$skipped tests were skipped, although this machine can run them after .ci/tools")
  fi
  for line in "${skipped_steps[@]}"; do say "skipped: $line"; done
  for line in "${failures[@]}"; do say "FAILED: $line"; done
  [ ${#reports[@]} -eq 0 ] || say "$passed passed, $failed failed, $skipped skipped"
  [ ${#failures[@]} -eq 0 ]
}

# run_parts ALL [NAME]...: calls the script's function run_part for each name, or else for each word of ALL. Ends the script.
run_parts() {
  local all part
  read -ra all <<<"$1"
  shift
  case ${1:-} in
    --list) printf '%s\n' "${all[@]}" && exit ;;
    -h | --help) sed -n '2,/^set/s/^# \{0,1\}//p' ".ci/${0##*/}" && exit ;;
  esac
  for part; do
    [[ $part != *' '* && " ${all[*]} " == *" $part "* ]] || { say "there is no part '$part'; choose from: ${all[*]}" >&2 && exit 2; }
  done
  [ $# -gt 0 ] || set -- "${all[@]}"
  for part; do run_part "$part"; done
  summary
  exit
}
