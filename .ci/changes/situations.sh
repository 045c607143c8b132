# shellcheck shell=bash disable=SC2154,SC2034
# The cases of .ci/changes-test in which a change or a wait meets something else. They use the functions of rollouts.sh.

# This includes the time in which the operator notices a failure and the proven version starts again.
max_wait_for_return=90

bad_version() { sidecar .; }

pack_stages() { (cd operator/systemtest/target/classes && jar --create --file "$work/stages.jar" io/hamstring/e2e/drill/{Counting,Faulty}Stage.class); }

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

# remembers_rate CASE RECORDS: whether the operator knows that the stage gives up one of so many records, or none for 0.
remembers_rate() { [[ $(kubectl get "configmap/$1-work.rollout" -o 'jsonpath={.data.memory}') == *"\"recordsPerFailure\":$2}" ]]; }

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

crash_operator() {
  kill_process hamstring "$(kubectl -n hamstring get pods -o 'jsonpath={.items[0].metadata.name}')"
  sleep 10
  kubectl -n hamstring wait pods --all --for=condition=Ready --timeout=3m >/dev/null
}

# The wait is longer than the minute after which an unknown lag wakes a stage.
sleeps_through_restart() {
  local before
  before=$(generations "$1")
  crash_operator
  sleep 75
  [ "$(generations "$1")" = "$before" ] || fail "$1: the restart of the operator has changed a Deployment"
}

# The first chain gets the bad edit. It sleeps on trial, and the next records bring the proven version back.
test_sleep() {
  local chain round
  local -A ready healthy
  jar --create --file "$work/sequence.jar" -C operator/systemtest/target/classes io/hamstring/e2e/drill/SequenceStage.class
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

# --- Quiet stages, upgrades and the autoscaler ------------------------------------------------------------------------------

# The last release has an operator of its own in the namespace "released", so that no other case waits for its upgrade.
released_config=$KUBECONFIG.released
enter_namespace_of() { if [[ " ${all_upgrades[*]} " == *" $1 "* ]]; then export KUBECONFIG=$released_config; fi; }

# install_second_operator CHART [OPTION]...
install_second_operator() {
  helm upgrade --install second "$@" --namespace released --create-namespace --wait --set image.registry=docker.io/library \
    --set crds.install=false --set 'watchNamespaces={released}' >/dev/null
}

# apply_quiet CASE: CONFIG and TEMPLATE add a field to these. By default, the records whose ID ends with 99 are bad.
apply_quiet() {
  local class=FaultyStage config='rejected: "99[.]example"' template=${TEMPLATE:-} poison="deadLetterTopic: $1-dead"
  local fields='autoscaling: {minReplicas: 0, maxReplicas: 1}' scaled='autoscaling: {maxReplicas: 2}'
  case $1 in
    idle) class=CountingStage fields='replicas: 1' ;;
    upgrade) class=CountingStage ;;
    old-image) class=CountingStage template='image: "hamstring-worker:released"' ;;
    node) template='nodeSelector: {pool: spare}' config='' ;;
    filling) fields="$scaled, batch: {size: 1000, timeout: 20s}" config='' ;;
    blocked) fields=$scaled config='rejected: "r99[.]example"' poison='' ;;
    slow) fields="$scaled, concurrency: 1, batch: {size: 5}" config='slow: "r[6-9][0-9][0-9][.]example"' ;;
  esac
  kubectl apply -f - >/dev/null <<YAML
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata: {name: $1}
spec:
  kafka: {bootstrapServers: "kafka-bootstrap.default.svc:9092", topics: {partitions: 4, replicationFactor: 1}}
  alerts: {deadLetterPercent: 5}
  template: {resources: {requests: {cpu: 50m}}}
  stages:
    - {name: work, type: custom, inputs: {topics: [$1-in]}, outputs: {topics: [$1-out]}, $fields,
      processor: {className: io.hamstring.e2e.drill.$class}, config: {$config${CONFIG:+, $CONFIG}}, onPoison: {$poison},
      template: {volumes: [{name: stages, configMap: {name: $1-stages}}],
        volumeMounts: [{name: stages, mountPath: /opt/hamstring/jars}]${template:+, $template}}}
YAML
}

stage_field() { kubectl get "hpl/$1" -o "jsonpath={.status.stages[0].$2}"; }
has_replicas() { [ "$(kubectl get "deployment/$1-work" -o 'jsonpath={.spec.replicas}')" = "$2" ]; }

# Each record has one result, and exactly the bad ones are dead letters.
pause_and_count() {
  local dead=0
  touch "$work/control/$1.paused"
  sleep 4
  wait_until 90 count_is "$1" waiting -eq 0
  case $1 in idle | asleep | upgrade | old-image) dead=$(($(count "$1" sent) / 100)) ;; esac
  expect "$1" repeated -eq 0
  expect "$1" dead -eq "$dead"
  expect "$1" onlyDead -eq "$dead"
  say "$1: $(count "$1" sent) records, each once; $dead dead letters"
}

becomes_quiet() {
  wait_until 90 count_is "$1" sent -ge 200
  pause_and_count "$1"
}

falls_asleep() {
  becomes_quiet "$1"
  sleep 290
  wait_until 120 stages_have "$1" scaling.reason Sleeping
  wait_until 60 has_no_pods "$1"
  say "$1: sleeps"
}

# Two cores are too few for several trials at once.
passes_trial() {
  local sent
  stages_have "$1" versionState OnTrial || fail "$1: the version is not on trial"
  sent=$(count "$1" sent)
  (
    flock 9
    rm "$work/control/$1.paused"
    wait_until 120 stages_have "$1" versionState Proven
  ) 9>"$work/trial.lock"
  wait_until 60 count_is "$1" sent -ge $((sent + 200))
  pause_and_count "$1"
  has_never_failed "$1"
}

has_never_failed() {
  local events
  events=$(kubectl get events --field-selector "involvedObject.name=$1,reason=RolloutFailed" -o name)
  [ -z "$events" ] || fail "$1: the rollout had failed"
}

# The operator counts recent failures over five minutes.
case_idle() {
  local pod
  becomes_quiet "$1"
  sleep 320
  pod=$(pods_of "$1")
  CONFIG='unused: changed' apply_quiet "$1"
  wait_until 180 has_only_new_pod "$1" "$pod"
  remembers_rate "$1" 100 || fail "$1: the failure rate is forgotten"
  passes_trial "$1"
}

# The edit gives the same image another name.
case_asleep() {
  falls_asleep "$1"
  crash_operator
  TEMPLATE="image: \"hamstring-worker:$version\"" apply_quiet "$1"
  wait_until 180 stages_have "$1" readyReplicas 1
  remembers_rate "$1" 100 || fail "$1: the failure rate is forgotten"
  passes_trial "$1"
}

# The pull secret makes a new version also for a stage with its own image.
upgrade_when_asleep() {
  local name
  for name in "${upgrades[@]}"; do wait_until 720 test -e "$work/$name.may-upgrade"; done
  install_second_operator "$chart" --set 'imagePullSecrets[0].name=unused'
  say "the last release is upgraded"
}

sleeps_through_upgrade() {
  falls_asleep "$1"
  touch "$work/$1.may-upgrade"
  wait_until 300 stages_have "$1" versionState OnTrial
  has_replicas "$1" 0 || fail "$1: the upgrade has woken the stage"
}

case_upgrade() {
  sleeps_through_upgrade "$1"
  passes_trial "$1"
}

case_old_image() { case_upgrade "$1"; }

# A problem stays active for at least ten seconds, so these polls miss none.
note_problem() {
  [ "$(condition "$1" Healthy status)" != False ] || say "$(condition "$1" Healthy message)" >>"$work/$1.problems"
}

is_proven_after_wait() { note_problem "$1" && stages_have "$1" versionState Proven; }

# The first wake after an upgrade finds an empty node pool.
case_node() {
  local end
  sleeps_through_upgrade "$1"
  kubectl label node node pool- >/dev/null
  rm "$work/control/$1.paused"
  wait_until 90 has_replicas "$1" 1
  end=$((SECONDS + 170))
  while [ $SECONDS -lt $end ]; do
    note_problem "$1"
    sleep 3
  done
  has_message "$1" Ready 'cannot be scheduled' || fail "$1: the status does not say what the pod waits for"
  kubectl label node node pool=spare >/dev/null
  wait_until 120 is_proven_after_wait "$1"
  pause_and_count "$1"
  has_never_failed "$1"
  [ ! -e "$work/$1.problems" ] || fail "$1: the wait has raised a problem: $(sed -n '1p;$p' "$work/$1.problems")"
}

keeps_one_worker() {
  local end=$((SECONDS + 240))
  while [ $SECONDS -lt $end ]; do
    has_replicas "$1" 1 || fail "$1: the stage has grown"
    sleep 10
  done
  say "$1: $(stage_field "$1" scaling.message)"
}

case_filling() {
  keeps_one_worker "$1"
  pause_and_count "$1"
}

case_blocked() {
  wait_until 90 has_reason "$1" PoisonRecords PartitionBlocked
  keeps_one_worker "$1"
  expect "$1" firstWaiting -eq 99
  expect "$1" waiting -le $(($(count "$1" sent) / 3))
}

# The records 600 to 999 take two minutes together.
case_slow() {
  local began
  wait_until 240 has_replicas "$1" 2
  say "$1: $(stage_field "$1" scaling.message)"
  wait_until 180 has_passed "$1" 999
  wait_until 60 count_is "$1" wait -le 2
  began=$SECONDS
  wait_until 540 has_replicas "$1" 1
  say "$1: one worker again, $((SECONDS - began)) s after the backlog"
  pause_and_count "$1"
}

explain_failure() {
  {
    grep "^$1 " "$work/traffic.log" | tail -n 1
    kubectl get "hpl/$1" -o 'jsonpath={.status.stages[0]}{"\n"}{range .status.conditions[0:5]}{.type} {.status} {.reason}: {.message}{"\n"}{end}'
    kubectl get "configmap/$1-work.rollout" -o 'jsonpath=alone={.data.alone} rate={.data.records-per-failure} {.data.memory}{"\n"}'
    kubectl get events --field-selector "involvedObject.name=$1"
    kubectl get pods -l "app.kubernetes.io/instance=$1"
    kubectl logs -l "app.kubernetes.io/instance=$1" --tail=15 | cut -c -400
  } 2>&1 | sed "s/^/        $1: /"
  collect_evidence "$1"
}

# end_quiet_case STATUS
end_quiet_case() {
  touch "$work/control/$current_case.paused" "$work/$current_case.may-upgrade"
  if [ "$1" = 0 ]; then say "$current_case: passed"; else
    say "FAILED: the case $current_case"
    explain_failure "$current_case" || true
  fi
}

create_quiet() {
  current_case=$1
  trap '[ $? = 0 ] || end_quiet_case 1' EXIT
  enter_namespace_of "$1"
  kubectl create configmap "$1-stages" --from-file="$work/stages.jar" >/dev/null
  apply_quiet "$1"
  wait_until 180 is_settled "$1"
}

quiet_case() {
  current_case=$1
  trap 'end_quiet_case $?' EXIT
  enter_namespace_of "$1"
  "case_${1//-/_}" "$1"
}

# A pipeline that does not start gets no traffic, because a missing topic would hold up the records of all others.
test_quiet() {
  local name started=()
  local -A creations
  mkdir -p "$work/control"
  pack_stages
  kubectl label node node pool=spare >/dev/null
  if [ ${#upgrades[@]} -gt 0 ]; then
    cp "$KUBECONFIG" "$released_config"
    kubectl --kubeconfig "$released_config" config set-context --current --namespace released >/dev/null
    install_second_operator "target/released/$chart" || say "FAILED: the installation of the last release"
  fi
  for name in "$@"; do
    create_quiet "$name" &
    creations[$name]=$!
    sleep 5
  done
  for name in "$@"; do
    if wait "${creations[$name]}"; then started+=("$name"); fi
  done
  [ ${#started[@]} -gt 0 ] || fail "no pipeline has started"
  start_traffic "${started[@]}"
  if [ ${#upgrades[@]} -gt 0 ]; then upgrade_when_asleep & fi
  side_by_side quiet_case "${started[@]}"
  [ ${#started[@]} = $# ] || fail "only these pipelines have started: ${started[*]}"
}
