# shellcheck shell=bash disable=SC2154
# The rollouts of .ci/changes-test.

# The longest time for which a record may wait. It includes the start of a JVM after the only old worker was killed.
max_wait=45

# apply_case CASE [FIELDS [PASSWORD]]. The stage of the case "one" has as many workers as partitions.
apply_case() {
  local partitions=6 fields
  case $1 in
    one) partitions=1 fields='replicas: 1' ;;
    pause | late | with-replay) fields='replicas: 1' ;;
    rename) fields='replicas: 1, group: renamed' ;;
    three | skewed) fields='replicas: 3' ;;
    standby) fields='replicas: 1, standby: 1' ;;
    quota) fields='replicas: 1, template: {priorityClassName: limited}' ;;
    hpa | suspended) fields='concurrency: 1' ;;
  esac
  apply_pipeline "$1" $partitions "$fields, onPoison: {deadLetterTopic: $1-dead}${2:+, $2}" "${3:-right}"
}

create_case() {
  if [ "$1" = quota ]; then
    kubectl create priorityclass limited --value=0
    kubectl apply -f - <<YAML
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: one-pod}, spec: {hard: {pods: 1},
  scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [limited]}]}}}
YAML
  fi >/dev/null
  if [ "$1" = suspended ]; then SPEC='suspend: true' apply_case "$1"; else apply_case "$1"; fi
  wait_until 180 is_settled "$1"
  [ "$1" != skewed ] || touch "$work/control/$1.skewed"
}

# The pods of a pipeline that are not terminating, the oldest first.
pods_of() {
  kubectl get pods -l "app.kubernetes.io/instance=$1" --sort-by=.metadata.creationTimestamp \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.deletionTimestamp}{"\n"}{end}' | awk 'NF == 1 { print $1 }'
}

has_message() { [[ $(condition "$1" "$2" message) == *"$3"* ]]; }

all_ready() { kubectl rollout status "deployment/$1-work" --watch=false | grep -q 'successfully rolled out'; }

# check_records CASE LINE: no record has waited too long since that line of the log, and none is lost, doubled or dead-lettered.
check_records() {
  local longest
  wait_until 60 count_is "$1" wait -le 2
  longest=$(tail -n "+$2" "$work/traffic.log" | grep "^$1 " | grep -o ' wait=[0-9]*' | cut -d= -f2 | sort -n | tail -n 1)
  expect "$1" repeated -eq 0
  expect "$1" dead -eq 0
  [ "$longest" -le $((max_wait * patience)) ] || fail "$1: a record has waited for $longest s"
  say "$1: $(count "$1" sent) records, none lost, doubled or dead-lettered; the longest wait was $longest s"
}

# bad_change CASE FAULT: applies it, kills an old worker, and reverts it.
bad_change() {
  local line began=$SECONDS reason=RolloutFailed old sent
  line=$(wc -l <"$work/traffic.log") old=$(pods_of "$1" | head -n 1)
  case $2 in
    image) apply_case "$1" 'template: {image: "hamstring-worker:missing", imagePullPolicy: Never}' ;;
    class) apply_case "$1" 'processor: {className: org.example.Missing}' ;;
    setting) apply_case "$1" 'config: {keyBy: typo}' && reason=SpecInvalid ;;
    password) apply_case "$1" '' wrong ;;
    sidecar) apply_case "$1" "$(sidecar .)" ;;
    *) fail "there is no fault '$2'" ;;
  esac
  wait_until 60 has_reason "$1" Stalled $reason
  say "$1, $2: after $((SECONDS - began)) s, $(condition "$1" Stalled message)"
  if [ "$1" = hpa ]; then
    # The same request as that of a HorizontalPodAutoscaler.
    kubectl scale "deployment/$1-work" --replicas=2 >/dev/null
  fi
  # The kubelet would delay a second restart of the same container more and more.
  case $2 in
    class | sidecar) kill_process default "$old" ;;
    *) kubectl delete pod "$old" --force --grace-period=0 >/dev/null 2>&1 ;;
  esac
  sent=$(($(count "$1" sent) + 20))
  wait_until $max_wait has_passed "$1" $sent
  apply_case "$1"
  wait_until 120 is_settled "$1"
  wait_until 120 all_ready "$1"
  check_records "$1" "$line"
}

# has_passed PIPELINE ID: whether all records up to this one have a result.
has_passed() { count_is "$1" sent -gt "$2" && { count_is "$1" firstWaiting -gt "$2" || count_is "$1" firstWaiting -eq -1; }; }

# The commands of the manual, for this pipeline.
wait_for_proof() {
  sed -n '/^generation=/,/versionState/p' operator/docs/rollouts.md | sed "s|hpl/minimal|hpl/$1|; s/alerter/work/" |
    bash -e | grep -c 'condition met' | grep -qx 3
}

good_change() {
  local line old
  line=$(wc -l <"$work/traffic.log") old=$(pods_of "$1")
  apply_case "$1" 'batch: {size: 40}'
  if [ "$1" = quota ]; then
    wait_until 60 has_message "$1" Progressing hamstring.io/stop-first
    wait_until 330 has_reason "$1" Stalled RolloutFailed
    say "$1: $(condition "$1" Stalled message)"
    [ "$(pods_of "$1")" = "$old" ] || fail "$1: the only worker was stopped"
    kubectl annotate "hpl/$1" hamstring.io/stop-first=work >/dev/null
  fi
  wait_until 180 is_settled "$1"
  wait_until 60 all_ready "$1"
  ! pods_of "$1" | grep -qxF "$old" || fail "$1: an old pod still runs"
  wait_for_proof "$1" >/dev/null || fail "$1: the status shows no proof"
  say "$1: a good change is rolled out"
  check_records "$1" "$line"
}

change_case() {
  local fault faults
  trap '[ $? = 0 ] || collect_evidence "$name"' EXIT
  case $1 in
    one | three) faults=${FAULTS-image class setting password sidecar} ;;
    standby | hpa) faults=sidecar ;;
    quota) faults='' ;;
    *)
      "case_${1//-/_}" "$1"
      return
      ;;
  esac
  for fault in $faults; do bad_change "$1" "$fault"; done
  good_change "$1"
}

test_rollouts() {
  mkdir -p "$work/control"
  side_by_side create_case "$@"
  start_traffic "$@"
  side_by_side change_case "$@"
}
