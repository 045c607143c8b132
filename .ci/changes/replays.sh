# shellcheck shell=bash disable=SC2154
# The replays and the change of a group in .ci/changes-test. Each pipeline has one partition, so a record's ID is its offset.

create_replay_case() {
  case $1 in
    skip) apply_pipeline "$1" 1 "$(sidecar '"r42\.')" ;;
    dead-letters) apply_pipeline "$1" 1 "$(sidecar '"r[0-9]?7\.'), onPoison: {deadLetterTopic: $1-dead}" ;;
    *) apply_pipeline "$1" 1 'replicas: 1' ;;
  esac
  wait_until 180 is_settled "$1"
}

# run_page CASE TEXT: runs the block of the manual that contains the text, for the pipeline of this case.
run_page() {
  awk -v text="$2" '/^```sh$/ { block = ""; next } /^```$/ && index(block, text) { printf "%s", block; exit } { block = block $0 "\n" }' \
    operator/docs/{replays,unblock,dead-letters}.md |
    sed -E "s/minimal|polyglot/$1/g; s/alerter|odd-names/work/; s/detections/$1-in/; s/2026-03-01T00:00:00Z/$rewind_to/" >"$work/$1.sh"
  [ -s "$work/$1.sh" ] || fail "the manual has no command with $2"
  PATH=$work/hamstring-$version/bin:$PATH bash -euo pipefail "$work/$1.sh"
}

# replay CASE FIELD
replay() { kubectl get "hpl/$1" -o "jsonpath={.status.replays[0].$2}"; }
has_begun() {
  if [ "$1" = group ]; then
    has_reason "$1" SpecValid SpecInvalid
  else
    [[ $(replay "$1" phase) =~ Stopping|Committing|Running|Completed ]]
  fi
}

prepare_replay() {
  [ "$1" = skip ] || wait_until 90 has_passed "$1" "$passed"
  case $1 in
    time)
      [[ $(run_page "$1" '--action fromTime' <<<n 2>&1) == *'would process'*'nothing was requested' ]] || fail "$1: no dry run"
      [ -z "$(kubectl get "hpl/$1" -o 'jsonpath={.spec.replays}')" ] || fail "$1: the declined dry run remains"
      ;;
    skip) wait_until 60 has_reason "$1" PoisonRecords PartitionBlocked ;;
    dead-letters)
      wait_until 60 count_is "$1" onlyDead -eq 10
      apply_pipeline "$1" 1 "onPoison: {deadLetterTopic: $1-dead}"
      wait_until 120 is_settled "$1"
      ;;
  esac
  expect "$1" repeated -eq 0
}

# The commands start slowly on busy cores. They get their answers together, so that the operator's kill meets all requests.
wait_for_question() { [[ $1 == group || $1 == earlier-request ]] || wait_until 180 grep -F '[y/N]' "$work/$1.out"; }
wait_for_answer() { wait_until 200 test -e "$work/answered"; }

request_replay() {
  case $1 in
    beginning) run_page "$1" '--action fromBeginning' ;;
    earlier-request) wait_for_answer && run_page "$1" 'kubectl patch' ;;
    group) wait_for_answer && apply_pipeline "$1" 1 'replicas: 1, group: another' ;;
    time) run_page "$1" '--action fromTime' ;;
    offsets) run_page "$1" '--action fromOffsets' ;;
    skip) run_page "$1" '--action skip' ;;
    dead-letters) run_page "$1" '--action deadLetters' ;;
  esac < <(wait_for_answer && echo y) >"$work/$1.out"
}

# check_rewind CASE: exactly the records from the new offset to the former one have a second output.
check_rewind() {
  local from to
  from=$(replay "$1" 'partitions[0].offset') to=$(replay "$1" 'partitions[0].formerOffset')
  case $1 in
    beginning | earlier-request) [ "$from" = 0 ] ;;
    offsets) [ "$from" = 42 ] ;;
    time) [ "$from" -gt 0 ] && [ "$from" -lt "$to" ] ;;
  esac || fail "$1: the stage was moved to offset $from"
  expect "$1" firstRepeated -eq "$from"
  expect "$1" lastRepeated -eq $((to - 1))
  expect "$1" repeated -eq $((to - from))
}

check_replay() {
  if [ "$1" = skip ]; then
    wait_until 120 count_is "$1" secondWait -le 2
    expect "$1" firstWaiting -eq 42
  else
    wait_until 120 count_is "$1" wait -le 2
  fi
  case $1 in
    skip) expect "$1" repeated -eq 0 ;;
    group)
      has_begun "$1" || fail "$1: the restarted operator has accepted the new group"
      expect "$1" repeated -eq 0
      ;;
    dead-letters) expect "$1" onlyDead -eq 0 && expect "$1" repeated -eq 0 ;;
    *) check_rewind "$1" ;;
  esac
  expect "$1" thrice -eq 0
  say "$1: $(replay "$1" message)$([ "$1" != group ] || condition "$1" SpecValid message); $(grep "^$1 " "$work/traffic.log" | tail -n 1)"
}

has_run_before() { [[ $(replay "$1" message) == *'has run before'* ]]; }

# As after a restore from Git: the spec that was saved after the first request, without a status.
recreate_with_request() {
  local repeated
  repeated=$(count "$1" repeated)
  kubectl delete "hpl/$1" --cascade=foreground >/dev/null
  echo "{\"apiVersion\": \"hamstring.io/v1alpha1\", \"kind\": \"HamstringPipeline\", \"metadata\": {\"name\": \"$1\"},
    \"spec\": $(cat "$work/$1.json")}" | kubectl create -f - >/dev/null
  wait_until 60 has_run_before "$1"
  wait_until 120 is_settled "$1"
  wait_until 60 count_is "$1" wait -le 2
  expect "$1" repeated -eq "$repeated"
  expect "$1" thrice -eq 0
  say "$1: the recreated resource does not repeat its request"
}

# Repeats the records that have arrived since the first request, so that none gets a third output.
run_second_request() {
  local from to
  from=$(replay "$1" 'partitions[0].formerOffset')
  kubectl patch "hpl/$1" --type=merge --patch "{\"spec\": {\"replays\": [{\"stage\": \"work\", \"id\": \"by-hand\",
    \"action\": \"fromOffsets\", \"offsets\": [{\"topic\": \"$1-in\", \"partition\": 0, \"offset\": $from}]}]}}" >/dev/null
  wait_until 120 kubectl wait "hpl/$1" --for='jsonpath={.status.replays[1].phase}=Completed' --timeout=1s
  to=$(kubectl get "hpl/$1" -o 'jsonpath={.status.replays[1].partitions[0].formerOffset}')
  wait_until 120 count_is "$1" repeated -eq "$to"
  wait_until 60 count_is "$1" wait -le 2
}

# The confirmed group reads the topic again, but never beside the former one.
confirm_group() {
  local sent repeated
  sent=$(count "$1" sent)
  kubectl annotate "hpl/$1" hamstring.io/new-group=another >/dev/null
  wait_until 180 count_is "$1" repeated -ge $((sent - 50))
  wait_until 120 is_settled "$1"
  wait_until 60 count_is "$1" wait -le 2
  sent=$(count "$1" sent) repeated=$(count "$1" repeated)
  wait_until 60 has_passed "$1" $((sent + 50))
  expect "$1" repeated -eq "$repeated"
  expect "$1" thrice -eq 0
  say "$1: the confirmed group has read $repeated records again"
}

follow_up() {
  kubectl get "hpl/$1" -o "jsonpath={.spec}" >"$work/$1.json"
  case $1 in
    beginning) recreate_with_request "$1" ;;
    earlier-request)
      run_second_request "$1"
      recreate_with_request "$1"
      ;;
    group) confirm_group "$1" ;;
  esac
  [ "$1" = dead-letters ] || expect "$1" dead -eq 0
}

test_replays() {
  local requests passed
  tar -xzf "target/hamstring-$version.tar.gz" -C "$work"
  side_by_side create_replay_case "$@"
  start_traffic "$@"
  rewind_to=$(date -u +%FT%TZ)
  passed=$(($(count "$1" sent) + 150))
  side_by_side prepare_replay "$@"
  side_by_side request_replay "$@" &
  requests=$!
  side_by_side wait_for_question "$@"
  touch "$work/answered"
  side_by_side wait_for_begin "$@"
  kill_process hamstring "$(kubectl -n hamstring get pods -o 'jsonpath={.items[0].metadata.name}')"
  say "the operator is killed in these phases: $(kubectl get hpl "$@" -o 'jsonpath={..replays[0].phase}')"
  wait $requests
  side_by_side check_replay "$@"
  side_by_side follow_up "$@"
}

wait_for_begin() { wait_until 60 has_begun "$1"; }
