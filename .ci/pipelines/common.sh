# shellcheck shell=bash disable=SC2034,SC2154
# What the scripts that run pipelines on a cluster share. The caller sets $work, the folder for logs.

chart=helm/hamstring-operator
version=$(sed -n 's/^appVersion: *//p' $chart/Chart.yaml | tr -d '"')
patience=${PATIENCE:-1}
java='/opt/java/bin/java, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -XX:-UsePerfData, -cp, "/app/classpath/*:/app/libs/*"'
broker_command="$java, -Xmx384m, -Dorg.slf4j.simpleLogger.defaultLogLevel=warn,
  -Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory, io.hamstring.broker.BrokerMain"

say() { printf '%4d s  %s\n' $SECONDS "$*"; }
fail() { say "FAILED: $*" && exit 1; }

# wait_until SECONDS COMMAND...
wait_until() {
  local end=$((SECONDS + $1 * patience))
  shift
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || fail "$*"
    sleep 2
  done
}

# collect_evidence NAME
collect_evidence() {
  local pod
  mkdir -p "$work/$1"
  kubectl get hpl,events,deployments,pods,configmaps -o yaml >"$work/$1/objects.yaml"
  kubectl -n hamstring logs deployment/hamstring-operator >"$work/$1/operator.log"
  for pod in $(kubectl get pods -o name); do kubectl logs "$pod" --all-containers --tail=500 >"$work/$1/${pod#*/}.log"; done
} 2>/dev/null

# --- Kafka, pipelines and their records ----------------------------------------------------------------------------------

# BROKER_SETTINGS names another file with the settings of the broker.
start_kafka() {
  kubectl create secret generic password --from-literal=right=right
  kubectl create configmap kafka --from-file=server.properties="${BROKER_SETTINGS:-.ci/pipelines/server.properties}"
  kubectl apply -f - <<YAML
---
{apiVersion: v1, kind: Pod, metadata: {name: kafka, labels: {app: kafka}}, spec: {
  volumes: [{name: config, configMap: {name: kafka}}, {name: tmp, emptyDir: {}}],
  containers: [{name: kafka, image: "hamstring-broker:$version", readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2},
    resources: {requests: {cpu: 100m}}, volumeMounts: [{name: config, mountPath: /config}, {name: tmp, mountPath: /tmp}],
    command: [$broker_command, /config/server.properties]}]}}
YAML
  kubectl create service clusterip kafka-bootstrap --tcp=9092,9095
  kubectl set selector service kafka-bootstrap app=kafka
}

# program ARGUMENT...: the image and command of a container that runs a program of this test.
program() {
  printf 'image: "hamstring-samples:%s", resources: {requests: {cpu: 50m}}, ' "$version"
  printf 'command: [%s, -Xmx64m, io.hamstring.e2e.drill.ChangesTestMain' "$java"
  printf ", '%s'" "$@"
  printf ']'
}

# apply_pipeline NAME PARTITIONS FIELDS: one stage that copies records, with these further fields.
# SPEC adds a field to the spec.
apply_pipeline() {
  kubectl apply -f - >/dev/null <<YAML
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata: {name: $1}
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9095
    authentication: {type: plain, username: test, passwordSecret: {name: password, key: right}}
    topics: {partitions: $2, replicationFactor: 1}
  ${SPEC:-}
  # The node has few cores.
  template: {resources: {requests: {cpu: 50m}}}
  stages:
    - {name: work, type: logserver, inputs: {topics: [$1-in]}, outputs: {topics: [$1-out]}, $3}
YAML
}

# start_traffic PIPELINE...: files in $work/control change the traffic, as NumberedTraffic describes.
start_traffic() {
  local name
  mkdir -p "$work/control"
  kubectl delete pod traffic --ignore-not-found --now >/dev/null
  rm -f "$work"/control/*.fed
  for name in "$@"; do touch "$work/control/$name.fed"; done
  kubectl apply -f - >/dev/null <<YAML
---
{apiVersion: v1, kind: Pod, metadata: {name: traffic}, spec: {restartPolicy: Never,
  volumes: [{name: control, hostPath: {path: "$work/control"}}], containers: [
  {name: traffic, volumeMounts: [{name: control, mountPath: /control}], $(program traffic kafka-bootstrap:9092)}]}}
YAML
  kubectl wait --for=condition=Ready pod/traffic --timeout=2m >/dev/null
  kubectl logs --follow traffic >>"$work/traffic.log" &
  wait_until 90 count_is "$1" sent -gt 0
}

# count PIPELINE FIGURE: the latest value of a figure of RecordCounts.
count() { grep "^$1 sent=.* thrice=[0-9]" "$work/traffic.log" | tail -n 1 | grep -o " $2=[-0-9]*" | cut -d= -f2; }
count_is() { test "$(count "$1" "$2")" "$3" "$4"; }

# expect PIPELINE FIGURE OPERATOR VALUE
expect() { count_is "$@" || fail "$1: $2 is $(count "$1" "$2"), but not $3 $4"; }

# condition PIPELINE TYPE FIELD
condition() { kubectl get "hpl/$1" -o "jsonpath={.status.conditions[?(@.type=='$2')].$3}"; }

# is_settled PIPELINE: whether all workers have its latest spec.
is_settled() {
  [[ $(kubectl get "hpl/$1" -o "jsonpath={.metadata.generation} {.status.observedGeneration} \
{.status.conditions[?(@.type=='Progressing')].reason}") =~ ^([0-9]+)\ ([0-9]+)\ Settled$ ]] &&
    [ "${BASH_REMATCH[1]}" = "${BASH_REMATCH[2]}" ]
}
