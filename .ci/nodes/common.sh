# shellcheck shell=bash disable=SC2034,SC2154
# What the tests on three nodes share. The first node has the control plane and the traffic, and never fails.

cluster=$(dirname "$KUBECONFIG")
brokers=10.96.0.101:9092,10.96.0.102:9092,10.96.0.103:9092

# run_main CLASS ARGUMENT...: a program of the package io.hamstring.e2e.nodes, with the log of its clients in $client_log.
run_main() {
  java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.configurationFile=logback-local-run.xml \
    -Dhamstring.run.log="$client_log" -cp "operator/systemtest/target/classes:$(cat operator/systemtest/target/systemtest-classpath.txt)" \
    "io.hamstring.e2e.nodes.$1" "${@:2}"
}

# on_nodes OPERATOR NODES: a term that selects nodes by their names.
on_nodes() { echo "{matchExpressions: [{key: kubernetes.io/hostname, operator: $1, values: [$2]}]}"; }
required() { echo "requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [$(on_nodes "$@")]}"; }
preferred() { echo "preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: $(on_nodes "$@")}]"; }

# apart_from NAME: a rule that keeps the pods of this application on different nodes.
apart_from() {
  echo "requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname,
    labelSelector: {matchLabels: {app.kubernetes.io/name: $1}}}]"
}

# install_operator VALUES: with two replicas.
install_operator() {
  helm install hamstring "$chart" --namespace hamstring --create-namespace --wait --set image.registry=docker.io/library \
    --set rbac.allSecrets=true --set replicaCount=2 --values - <<<"$1"
}

leader() { kubectl -n hamstring get lease hamstring-operator -o 'jsonpath={.spec.holderIdentity}'; }
node_of_leader() { kubectl -n hamstring get pod "$(leader)" -o 'jsonpath={.spec.nodeName}'; }

# process_of POD: the processes of all nodes are visible here.
process_of() { { grep -lzx "HOSTNAME=$1" /proc/[0-9]*/environ 2>/dev/null || true; } | cut -d/ -f3; }

# first_process_of NODE: the node ends with it.
first_process_of() { cat "$cluster/$1/pid"; }

is_usable() { [ -z "$(kubectl get node "$1" -o 'jsonpath={.spec.taints}')" ]; }
