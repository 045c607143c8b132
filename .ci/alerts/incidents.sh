# shellcheck shell=bash disable=SC2154
# The incidents of .ci/alerts-test: each function causes one, waits for its alerts, and applies the remedy.

# mark began|judged: from "began", the time in incidents.txt counts. After "judged", the operator may be stopped.
mark() { date +%s >"$work/marks/$incident.$1"; }
marked_at() { cat "$work/marks/$incident.$1" 2>/dev/null || echo 0; }

are_others_judged() {
  local name
  for name in "${incidents[@]}"; do [[ $name == operator-down || -e $work/marks/$name.judged ]] || return 1; done
}

# The alert would otherwise end only twelve minutes after the first loss.
forget_losses() { edit '{"alerts": {"membershipLoss": {"window": "10s"}}}'; }

# die_three_times COMMAND...
die_three_times() {
  local restarts
  for restarts in 1 2 3; do
    mark began
    "$@"
    wait_until 150 is_back $restarts
    wait_until 60 has_caught_up
    sleep 10
  done
  await_alerts
  wait_until 40 says RepeatedMembershipLoss 'membership 3 times'
}

signal_worker() { kill "-$1" "$(worker_pid)"; }

play_freezes() {
  die_three_times signal_worker STOP
  wait_until 40 says RepeatedMembershipLoss '3 froze'
  forget_losses
}

play_out_of_memory() {
  die_three_times fault leak-once
  wait_until 40 says RepeatedMembershipLoss '3 ran out of memory; raise template.resources.limits.memory'
  forget_losses
}

play_crash_loop() {
  mark began
  fault leak
  await_alerts
  wait_until 40 says InputWithoutOutput 'is out of memory'
  mend leak
  forget_losses
  # More memory would bring a new pod too, which has no back-off.
  kubectl delete pod "$(worker metadata.name)" >/dev/null
}

has_sidecar_restarts() { [ "$(worker "status.containerStatuses[?(@.name=='scorer')].restartCount")" = "$1" ]; }

play_sidecar_memory() {
  local restarts
  for restarts in 1 2 3; do
    mark began
    fault spike
    wait_until 120 has_sidecar_restarts $restarts
    sleep 15
    wait_until 90 has_caught_up
    wait_until 60 has_reason "$incident" ProcessorUnavailable ProcessorAvailable
  done
  await_alerts
  wait_until 40 says RepeatedMembershipLoss '3 ran out of memory in container scorer; raise processor.container.resources.limits.memory'
  replace stages/0/processor/container/resources/limits/memory '"768Mi"'
  await_new_pod
  fault spike
  wait_until 60 test ! -e "$work/control/$incident/spike"
  sleep 15
  has_sidecar_restarts 0 || fail "$incident: the remedy has not helped"
  forget_losses
}

await_new_pod() {
  kubectl wait --for=delete "pod/$(kubectl get pods -l "app.kubernetes.io/instance=$incident" --field-selector status.phase=Running \
    --sort-by .metadata.creationTimestamp -o 'jsonpath={.items[0].metadata.name}')" --timeout=4m >/dev/null
}

fill_volume() { head -c 2M /dev/zero >"/proc/$(worker_pid)/root/scratch/data"; }
is_replaced() { [ "$(worker metadata.name)" != "$1" ] && is_back 0; }

# If the worker stops in time, the kubelet leaves its reason only in an Event.
leads_to_full_volume() {
  local text command
  text=$(condition "$incident" RepeatedMembershipLoss message)
  if [[ $text =~ kubectl\ events.* ]]; then
    read -ra command <<<"${BASH_REMATCH[0]}"
    text=$("${command[@]}")
  fi
  [[ $text == *'volume "scratch" exceeds the limit'* ]]
}

# The kubelet evicts a pod whose volume is too full, and Kubernetes keeps that pod.
play_evictions() {
  local pod
  for _ in 1 2 3; do
    pod=$(worker metadata.name)
    fill_volume
    wait_until 150 is_replaced "$pod"
    mark began
    wait_until 60 has_caught_up
  done
  await_alerts
  wait_until 40 leads_to_full_volume
  ! says RepeatedMembershipLoss --previous || fail "$incident: an evicted pod has no previous log"
  wait_until 40 stage_has scaling.reason 'LoadFits|MaximumReached|Measuring'
  replace template/volumes/0/emptyDir/sizeLimit '"16Mi"'
  await_new_pod
  pod=$(worker metadata.name)
  fill_volume
  sleep 45
  [ "$(worker metadata.name)" = "$pod" ] || fail "$incident: the remedy has not helped"
  forget_losses
}

# Longer than the session and the poll interval, but too short for the liveness probe.
play_pauses() {
  local pid
  pid=$(worker_pid)
  for _ in 1 2 3; do
    mark began
    kill -STOP "$pid"
    sleep 19
    kill -CONT "$pid"
    sleep 10
    wait_until 90 has_caught_up
  done
  await_alerts
  wait_until 40 says RepeatedMembershipLoss 'membership 3 times'
  forget_losses
}

play_slow() {
  mark began
  fault delay 700
  await_alerts
  wait_until 20 is_annotated 'Stage work: TooFewWorkers.'
  mend delay
}

block_partition() {
  fault reject
  wait_until 180 fires HamstringPartitionBlocked
  wait_until 20 is_annotated 'Stage work: PartitionBlocked.'
}

# A new worker tries the record again.
unblock_partition() {
  mend reject
  kubectl delete pod "$(worker metadata.name)" >/dev/null
}

# Takes the offset from the status, as a user does. The stage rejects records until the request has stopped its worker.
skip_record() {
  local pod
  pod=$(worker metadata.name)
  fires HamstringPartitionBlocked || fail "$incident: the alert has ended before its remedy"
  stage_has "problems[?(@.reason=='PartitionBlocked')].message" 'spec.replays.* --topic ([^ ]+) --partition ([0-9]+) --offset ([0-9]+)' ||
    fail "$incident: the status names no record"
  edit "{\"replays\": [{\"stage\": \"work\", \"id\": \"skip\", \"action\": \"skip\",
    \"offsets\": [{\"topic\": \"${BASH_REMATCH[1]}\", \"partition\": ${BASH_REMATCH[2]}, \"offset\": ${BASH_REMATCH[3]}}]}]}"
  kubectl wait --for=delete "pod/$pod" --timeout=3m >/dev/null
  mend reject
  kubectl wait "hpl/$incident" '--for=jsonpath={.status.replays[0].phase}=Completed' --timeout=3m >/dev/null
  mark skipped
}

play_blocked() {
  mark began
  block_partition
  wait_until 400 has_reason "$incident" FallingBehind NothingProcessed
  # The alert of this consequence would fire meanwhile.
  sleep 75
  unblock_partition
}

play_dead_letter() {
  mark began
  fault reject-once
  await_alerts
  edit '{"alerts": {"deadLetterPercent": 1}}'
}

# drop_large_packets --append|--delete: as with a wrong MTU, the worker can join its group and read, but cannot write.
drop_large_packets() {
  nsenter --net --target "$(worker_pid)" iptables "$1" OUTPUT -p tcp --dport 9092 -m length --length 800:65535 -j DROP
}

play_lost_writes() {
  mark began
  drop_large_packets --append
  await_alerts
  wait_until 120 has_reason "$incident" InputWithoutOutput NothingCommitted
  wait_until 180 has_reason "$incident" AbortsWhileLagGrows LagGrowsWithAborts
  drop_large_packets --delete
}

interrupt_kafka() {
  # Some records wait during the outage.
  fault delay 300
  sleep 5
  mark began
  kubectl set selector service "$incident" app=none >/dev/null
  kill_process default "$incident"
  mend delay
  sleep 180
  await_alerts
  wait_until 10 has_reason "$incident" Ready KafkaUnreachable
  ! says WorkersNotReady 'exit code' || fail "$incident: the status blames an old crash"
  kubectl set selector service "$incident" "app=$incident" >/dev/null
}

# The pod's status still shows the kill during the outage.
play_kafka_down() {
  play_kill
  sleep 30
  interrupt_kafka
}

play_kafka_blocked() {
  block_partition
  interrupt_kafka
  wait_until 180 has_reason "$incident" KafkaUnreachable KafkaReachable
  skip_record
}

scale_operator() { kubectl -n hamstring scale deployment/hamstring-operator "--replicas=$1" >/dev/null; }

# The alerts that other incidents still have must outlast this too.
play_operator_down() {
  block_partition
  wait_until 720 are_others_judged
  mark began
  scale_operator 0
  local status=0
  (await_alerts && wait_until 10 is_annotated 'Stage work: PartitionBlocked.') || status=1
  scale_operator 1
  wait_until 180 is_judged_again
  fires HamstringPartitionBlocked || fail "the alert was not held"
  unblock_partition
  return $status
}

play_lost_secret() {
  mark began
  block_partition
  mark judged
  wait_until 720 are_others_judged
  is_played operator-down || scale_operator 0
  wait_until 300 is_operator_gone
  kubectl delete secret password >/dev/null
  is_played operator-down || scale_operator 1
  wait_until 400 has_reason "$incident" SpecValid SpecInvalid
  wait_until 180 is_judged_again
  sleep 20
  wait_until 10 has_reason "$incident" PoisonRecords PartitionBlocked
  kubectl create secret generic password --from-literal=right=right >/dev/null
  wait_until 60 kubectl wait "hpl/$incident" --for=condition=SpecValid --timeout=1s
  skip_record
}

is_operator_gone() { [ -z "$(kubectl -n hamstring get pods -o name)" ]; }
is_judged_again() { [ "$(value_of 'hamstring_operator_leading unless on () hamstring_pipeline_unjudged')" = 1 ]; }

# --- Incidents without an alert ------------------------------------------------------------------------------------------

# Three times, because that many losses would be an alert.
play_rollout() {
  local size
  for size in 51 52 53; do
    edit "{\"batch\": {\"size\": $size}}"
    wait_until 240 is_settled "$incident"
  done
}

# kubectl drain evicts in the same way, but it would also close the only node for the other incidents.
play_drain() {
  local pod
  for _ in 1 2 3; do
    sleep 60
    pod=$(worker metadata.name)
    wait_until 120 evict "$pod"
    kubectl wait --for=delete "pod/$pod" --timeout=2m >/dev/null
  done
}

evict() {
  kubectl create --raw "/api/v1/namespaces/default/pods/$1/eviction" -f - \
    <<<"{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}

# A worker keeps up with one of the six partitions, but not with two.
play_max_replicas() {
  fault cost 400
  wait_until 240 stage_has readyReplicas 4
  wait_until 120 stage_has scaling.reason MaximumReached
  wait_until 40 stage_has scaling.message 'raise autoscaling.maxReplicas to at least (6)'
  replace stages/0/autoscaling/maxReplicas "${BASH_REMATCH[1]}"
  say "$incident: $(stage scaling.message)"
  wait_until 180 stage_has readyReplicas 6
  wait_until 240 has_caught_up
  mend cost
}

play_suspension() {
  edit '{"suspend": true}'
  sleep 400
  edit '{"suspend": false}'
  wait_until 120 has_caught_up
}

play_kill() {
  signal_worker KILL
  wait_until 120 is_back 1
}

is_broker_back() { [ "$(kubectl get pod "$1" -o "jsonpath={.status.containerStatuses[0]['restartCount','ready']}")" = '1 true' ]; }

play_kafka_restart() {
  local other
  # Not while another broker starts, which would make it an outage.
  for other in kafka-down kafka-blocked; do
    ! is_played $other || wait_until 300 is_broker_back $other
  done
  kill_process default "$incident"
  sleep 60
}

# The stage gets 600 records and then no more, and would need ten minutes for them.
play_backlog() {
  fault delay 1000
  sleep 60
  touch "$work/control/$incident.paused"
  sleep 380
  ! has_caught_up || fail "the backlog has drained too soon"
  mend delay
}
