# shellcheck shell=bash disable=SC2154
# The brokers and pipelines of .ci/alerts-test. Most functions act on the pipeline of $incident.

# Incidents of a broker must not reach the other pipelines.
broker_of() { if [[ $1 == kafka-* ]]; then echo "$1"; else echo kafka; fi; }

is_played() { [[ " ${incidents[*]} " == *" $1 "* ]]; }

# start_broker NAME: it keeps its data when its container restarts.
start_broker() {
  if [ "$1" = kafka ] && is_played lost-secret; then
    # This one also has a listener with a password.
    start_kafka
    kubectl create service clusterip kafka --tcp=9092
    return
  fi
  kubectl apply -f - <<YAML
---
{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {app: $1}}, spec: {enableServiceLinks: false,
  volumes: [{name: tmp, emptyDir: {}}],
  containers: [{name: kafka, image: "hamstring-broker:$version", args: ["$1.default.svc:9092", /tmp/data],
    env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}], readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2},
    resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 1Gi}}, volumeMounts: [{name: tmp, mountPath: /tmp}]}]}}
YAML
  kubectl create service clusterip "$1" --tcp=9092
}

# feed BROKER: each of its pipelines gets ten records a second.
feed() {
  local name pipelines=()
  for name in "${incidents[@]}"; do [ "$(broker_of "$name")" != "$1" ] || pipelines+=("$name"); done
  kubectl apply -f - <<YAML
---
{apiVersion: v1, kind: Pod, metadata: {name: feed-$1}, spec: {volumes: [{name: control, hostPath: {path: "$work/control"}}],
  containers: [{name: feed, volumeMounts: [{name: control, mountPath: /control}], $(program traffic "$1:9092" "${pipelines[@]}")}]}}
YAML
}

create_pipeline() {
  local protocol=consumer timeouts='{}' fields='replicas: 1' heap='' partitions=2 access
  local processor="processor: {className: io.hamstring.e2e.drill.TroubledStage}, config: {faults: /control/$incident}"
  access="bootstrapServers: '$(broker_of "$incident"):9092'"
  case $incident in
    # With the default of five minutes, the liveness probe would restart the worker before it exceeds the poll interval.
    pauses) protocol=classic timeouts='{session: 10s, maxPollInterval: 16s}' ;;
    freezes | drain) fields='replicas: 2' ;;
    dead-letter) fields="onPoison: {deadLetterTopic: $incident-dead}" ;;
    # More than the container may use, so that the kernel kills it.
    out-of-memory | crash-loop) heap=-Xmx2g ;;
    max-replicas) partitions=6 fields='autoscaling: {minReplicas: 3, maxReplicas: 4}, batch: {size: 5}' ;;
    evictions) fields='autoscaling: {minReplicas: 1, maxReplicas: 1}' ;;
    lost-secret)
      access="bootstrapServers: 'kafka-bootstrap:9095',
        authentication: {type: plain, username: test, passwordSecret: {name: password, key: right}}"
      ;;
    sidecar-memory)
      processor="processor: {container: {$(program sidecar never | sed 's/-Xmx64m/-Xmx512m/; s/resources: {/&limits: {memory: 192Mi}, /'),
        name: scorer, volumeMounts: [{name: control, mountPath: /control, subPath: $incident}]}}"
      ;;
  esac
  mkdir -m 777 "$work/control/$incident"
  kubectl apply -f - <<YAML
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata: {name: $incident}
spec:
  kafka: {$access, groupProtocol: $protocol, topics: {partitions: $partitions, replicationFactor: 1}}
  timeouts: $timeouts
  # The node has few cores.
  batch: {timeout: 2s}
  template:
    resources: {requests: {cpu: 50m}}
    env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1 $heap"}]
    volumes: [{name: scratch, emptyDir: {sizeLimit: 1Mi}},
      {name: stages, configMap: {name: stages}}, {name: control, persistentVolumeClaim: {claimName: control}}]
    volumeMounts: [{name: scratch, mountPath: /scratch},
      {name: stages, mountPath: /opt/hamstring/jars}, {name: control, mountPath: /control}]
  stages:
    - {name: work, type: custom, $processor,
       inputs: {topics: [$incident-in]}, outputs: {topics: [$incident-out]}, $fields}
YAML
}

# The workers get the class of their stage, and the folder with its faults.
create_volumes() {
  jar --create --file "$work/stages.jar" -C operator/systemtest/target/classes io/hamstring/e2e/drill/TroubledStage.class
  kubectl create configmap stages --from-file="$work/stages.jar"
  kubectl apply -f - <<YAML
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: control},
  spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteMany], hostPath: {path: "$work/control"}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: control},
  spec: {resources: {requests: {storage: 1Mi}}, accessModes: [ReadWriteMany]}}
YAML
}

set_up() {
  local broker brokers
  brokers=$(for incident in "${incidents[@]}"; do broker_of "$incident"; done | sort -u)
  create_volumes
  for broker in $brokers; do start_broker "$broker"; done
  helm install hamstring "$chart" --namespace hamstring --create-namespace --wait --set image.registry=docker.io/library \
    --set 'rbac.secrets.default={password}'
  kubectl wait --for=condition=Ready pods --all --timeout=4m
  for incident in "${incidents[@]}"; do
    create_pipeline
    # Workers that all start at once would exceed their startup probes.
    sleep $((3 * patience))
  done
  kubectl wait --for=condition=Ready hpl --all --timeout=5m
  for broker in $brokers; do feed "$broker"; done
  for incident in "${incidents[@]}"; do wait_until 120 has_caught_up >&2; done
} >"$work/set-up.log"

has_caught_up() {
  # The feed would wait for a skipped record forever.
  if [ "$(marked_at skipped)" != 0 ]; then
    [ "$(stage lag)" -lt 100 ]
    return
  fi
  kubectl logs "feed-$(broker_of "$incident")" --tail=${#incidents[@]} | grep -E "^$incident sent=[0-9]{3,} .* wait=[0-9] .* repeated=0 "
}

# fault NAME [VALUE], mend NAME: see TroubledStage.
fault() {
  printf %s "${2:-}" >"$work/control/$incident.new"
  mv "$work/control/$incident.new" "$work/control/$incident/$1"
}
mend() { rm "$work/control/$incident/$1"; }

edit() { kubectl patch "hpl/$incident" --type=merge --patch "{\"spec\": $1}" >/dev/null; }

# replace PATH JSON: a field below the spec.
replace() { kubectl patch "hpl/$incident" --type=json --patch "[{\"op\": \"replace\", \"path\": \"/spec/$1\", \"value\": $2}]" >/dev/null; }

# stage FIELD: a field of the stage's status. stage_has FIELD PATTERN
stage() { kubectl get "hpl/$incident" -o "jsonpath={.status.stages[0].$1}"; }
stage_has() { [[ $(stage "$1") =~ $2 ]]; }

# worker FIELD: a field of the first running pod.
worker() { kubectl get pods -l "app.kubernetes.io/instance=$incident" --field-selector status.phase=Running -o "jsonpath={.items[0].$1}"; }

worker_pid() {
  local container
  container=$(worker 'status.containerStatuses[0].containerID')
  ctr -a /run/containerd.sock -n k8s.io tasks list | awk -v id="${container##*/}" '$1 == id { print $2 }'
}

# is_back RESTARTS
is_back() { [ "$(worker "status.containerStatuses[0]['restartCount','ready']")" = "$1 true" ]; }

# says CONDITION TEXT: whether its message contains the text.
says() { [[ $(condition "$incident" "$1" message) == *"$2"* ]]; }
