# shellcheck shell=bash disable=SC2154,SC2034
# The cases of .ci/changes-test in which a bad change meets something else. They use the functions of rollouts.sh.

# This includes the time in which the operator notices a failure and the proven version starts again.
max_wait_for_return=90

bad_version() { sidecar .; }

await_failure() {
  local began=$SECONDS
  wait_until 240 has_reason "$1" Stalled RolloutFailed
  say "$1: after $((SECONDS - began)) s, $(condition "$1" Stalled message)"
}

# keeps_working CASE: new records have a result soon, and so have all earlier ones.
keeps_working() {
  wait_until $max_wait_for_return has_passed "$1" $(($(count "$1" sent) + 20))
  max_wait=$max_wait_for_return check_records "$1" 1
}

# still_runs CASE PODS
still_runs() { ! grep -qvxFf <(pods_of "$1") <<<"$2" || fail "$1: an old pod has ended"; }

# All records are in one of six partitions, which a new worker does not get by itself.
case_skewed() {
  apply_case "$1" "$(bad_version)"
  await_failure "$1"
  keeps_working "$1"
  apply_case "$1" 'batch: {size: 40}'
  wait_until 300 is_settled "$1"
  keeps_working "$1"
  ! has_reason "$1" Healthy RepeatedMembershipLoss || fail "$1: the trial has raised an alert"
}

# The traffic pauses for longer than a failed worker waits before its next attempt.
case_pause() {
  local old
  old=$(pods_of "$1")
  apply_case "$1" "$(bad_version)"
  await_failure "$1"
  touch "$work/control/$1.paused"
  sleep 90
  still_runs "$1" "$old"
  has_reason "$1" Stalled RolloutFailed || fail "$1: the pause has ended the failure"
  rm "$work/control/$1.paused"
  keeps_working "$1"
}

# The rollout ends while nothing flows, and the first records make the version fail.
case_late() {
  touch "$work/control/$1.paused"
  sleep 2
  apply_case "$1" "$(bad_version)"
  wait_until 180 is_settled "$1"
  rm "$work/control/$1.paused"
  await_failure "$1"
  wait_until 30 has_message "$1" Stalled 'has brought the last proven version back'
  keeps_working "$1"
}

# One edit has a bad version and a rewind. A suspension follows.
case_with_replay() {
  local old request='replays: [{stage: work, id: again, action: fromBeginning}]'
  old=$(pods_of "$1")
  SPEC=$request apply_case "$1" "$(bad_version)"
  await_failure "$1"
  still_runs "$1" "$old"
  keeps_working "$1"
  kubectl patch "hpl/$1" --type=merge -p '{"spec": {"suspend": true}}' >/dev/null
  wait_until 60 has_no_pods "$1"
  kubectl patch "hpl/$1" --type=merge -p '{"spec": {"suspend": false}}' >/dev/null
  keeps_working "$1"
  [ "$(replay "$1" phase)" = Pending ] || fail "$1: the rewind is $(replay "$1" phase)"
}

has_no_pods() { [ -z "$(pods_of "$1")" ]; }
is_gone() { [ -z "$(kubectl get "$1" --ignore-not-found -o name)" ]; }

case_rename() {
  local old
  old=$(pods_of "$1")
  STAGE=other apply_case "$1" "$(bad_version)"
  await_failure "$1"
  still_runs "$1" "$old"
  keeps_working "$1"
  STAGE=other apply_case "$1"
  wait_until 180 is_gone "deployment/$1-work"
  keeps_working "$1"
}

# The pipeline was created with "suspend: true" and without replicas.
case_suspended() {
  apply_case "$1"
  keeps_working "$1"
}

# --- The model of the Deployment controller ------------------------------------------------------------------------------

controller_cases=operator/src/test/resources/io/hamstring/operator/stage/controller-cases.txt

# has_pods CASE COUNTS: such as a=1,b=2
has_pods() {
  local counts
  counts=$(kubectl get pods -l "model=$1" \
    -o 'jsonpath={range .items[*]}{.metadata.labels.version} {.metadata.deletionTimestamp}{"\n"}{end}' |
    awk 'NF == 1 { print $1 }' | sort | uniq -c | awk '{ print $2 "=" $1 }' | paste -sd,)
  [ "${counts:-none}" = "$2" ]
}

check_model() {
  local version replicas surge unavailable expected probe
  while read -r _ version replicas surge unavailable expected; do
    probe=''
    [[ $version != bad* ]] || probe='readinessProbe: {tcpSocket: {port: 1}},'
    kubectl apply -f - >/dev/null <<YAML
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: model-$1}, spec: {replicas: $replicas, selector: {matchLabels: {model: $1}},
  strategy: {rollingUpdate: {maxSurge: $surge, maxUnavailable: $unavailable}},
  template: {metadata: {labels: {model: $1, version: $version}}, spec: {terminationGracePeriodSeconds: 0, containers: [
    {name: idle, $probe image: "docker.io/library/pause:1", imagePullPolicy: Never}]}}}}
YAML
    wait_until 90 has_pods "$1" "$expected"
    [[ $version == bad* ]] || kubectl rollout status "deployment/model-$1" --timeout=90s >/dev/null
    sleep 5
    has_pods "$1" "$expected" || fail "$1: $version does not stay at $expected"
  done < <(grep "^$1 " $controller_cases)
  kubectl delete "deployment/model-$1" >/dev/null
}

test_controller() {
  local names
  mapfile -t names < <(awk '!/^#/ { print $1 }' $controller_cases | uniq)
  side_by_side check_model "${names[@]}"
  say "Kubernetes does what the model of its Deployment controller does"
}

# --- Scale to zero -------------------------------------------------------------------------------------------------------

# Ten times five idle minutes do not fit into an hour with the rest, so two chains share them.
chains=(sleep-a sleep-b)

# apply_chain PIPELINE ROLE: two stages with state. ROLE is that of the second one, as SequenceStage describes.
apply_chain() {
  local fields='processor: {className: io.hamstring.e2e.drill.SequenceStage}, autoscaling: {minReplicas: 0, maxReplicas: 1},
      template: {volumes: [{name: stages, configMap: {name: sequence}}], volumeMounts: [{name: stages, mountPath: /opt/hamstring/jars}]}'
  kubectl apply -f - >/dev/null <<YAML
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata: {name: $1}
spec:
  kafka: {bootstrapServers: "kafka-bootstrap:9092", topics: {partitions: 4, replicationFactor: 1, prefix: $1-}}
  template: {resources: {requests: {cpu: 50m}}}
  stages:
    - {name: first, type: custom, inputs: {topics: [$1-in]}, config: {role: first}, $fields}
    - {name: second, type: custom, inputs: {stages: [first]}, outputs: {topics: [$1-out]}, config: {role: $2},
      onPoison: {deadLetterTopic: $1-dead}, $fields}
YAML
}

stages_have() { [ "$(kubectl get "hpl/$1" -o "jsonpath={.status.stages[*].$2}")" = "$3" ]; }
is_asleep() { stages_have "$1" scaling.reason 'Sleeping Sleeping' && [ -z "$(kubectl get pods -l "app.kubernetes.io/instance=$1" -o name)" ]; }
generations() { kubectl get deployments -l "app.kubernetes.io/instance=$1" -o 'jsonpath={.items[*].metadata.generation}'; }

# stays_true PIPELINE TYPE TIME: each alert makes Healthy false, so its last transition shows even a short one.
stays_true() {
  [[ $(condition "$1" "$2" status) == True && ! $(condition "$1" "$2" lastTransitionTime) > $3 ]] ||
    fail "$1: $2 has changed at $(condition "$1" "$2" lastTransitionTime): $(condition "$1" "$2" message)"
}

# send_burst PIPELINE LABEL: sends records until the first ones have passed, and prints their longest wait.
send_burst() {
  local line sent
  line=$(wc -l <"$work/traffic.log") sent=$(count "$1" sent)
  rm -f "$work/control/$1.paused"
  wait_until 240 has_passed "$1" $((sent + 20))
  touch "$work/control/$1.paused"
  sleep 3
  wait_until 60 count_is "$1" waiting -eq 0
  expect "$1" repeated -eq 0
  expect "$1" dead -eq 0
  say "$1: $2: $(tail -n "+$((line + 1))" "$work/traffic.log" | sed -n "s/^$1 .* slowestMs=\([0-9]*\) .*/\1/p" | sort -n | tail -n 1) ms" \
    "from a record to its result; $(count "$1" sent) records, each once"
}

# The wait is longer than the minute after which an unknown lag wakes a stage.
sleeps_through_restart() {
  local before
  before=$(generations "$1")
  kill_process hamstring "$(kubectl -n hamstring get pods -o 'jsonpath={.items[0].metadata.name}')"
  sleep 10
  kubectl -n hamstring wait pods --all --for=condition=Ready --timeout=3m >/dev/null
  sleep 75
  [ "$(generations "$1")" = "$before" ] || fail "$1: the restart of the operator has changed a Deployment"
}

# The first chain gets the bad edit. It sleeps on trial, and the next records bring the proven version back.
test_sleep() {
  local chain round
  local -A ready healthy
  jar --create --file "$work/sequence.jar" -C samples/e2e/target/classes io/hamstring/e2e/drill/SequenceStage.class
  kubectl create configmap sequence --from-file="$work/sequence.jar" >/dev/null
  for chain in "${chains[@]}"; do
    apply_chain "$chain" second
    wait_until 240 is_settled "$chain"
  done
  start_traffic "${chains[@]}"
  for chain in "${chains[@]}"; do
    send_burst "$chain" awake
    wait_until 60 has_reason "$chain" Healthy NoSymptoms
    ready[$chain]=$(date -u +%FT%TZ) healthy[$chain]=$(date -u +%FT%TZ)
  done
  for round in $(seq "${ROUNDS:-5}"); do
    for chain in "${chains[@]}"; do
      wait_until 420 is_asleep "$chain"
      stays_true "$chain" Ready "${ready[$chain]}"
      stays_true "$chain" Healthy "${healthy[$chain]}"
      [ "$chain $round" != 'sleep-a 2' ] || sleeps_through_restart "$chain"
      case "$chain $round" in
        'sleep-a 3')
          apply_chain "$chain" broken
          wait_until 180 is_settled "$chain"
          stages_have "$chain" readyReplicas '1 1' || fail "$chain: the edit has not woken both stages"
          say "$chain: wake $round, by a bad edit"
          ready[$chain]=$(date -u +%FT%TZ)
          ;;
        'sleep-a 4')
          stages_have "$chain" versionState 'Proven OnTrial' || fail "$chain: the sleep has ended the trial"
          send_burst "$chain" "wake $round, with a rollback"
          wait_until 30 stages_have "$chain" versionState 'Proven RolledBack'
          apply_chain "$chain" second
          wait_until 120 is_settled "$chain"
          wait_until 240 has_reason "$chain" Healthy NoSymptoms
          ready[$chain]=$(date -u +%FT%TZ) healthy[$chain]=$(date -u +%FT%TZ)
          ;;
        *) send_burst "$chain" "wake $round" ;;
      esac
      stays_true "$chain" Ready "${ready[$chain]}"
      stays_true "$chain" Healthy "${healthy[$chain]}"
    done
  done
}
