#!/usr/bin/env bash
# Tests the whole product on the cluster of the current KUBECONFIG. See --help.
set -euo pipefail

usage() {
  cat <<'END'
Usage: samples/cluster-test.sh [OPTION]...

Tests the whole product on the cluster of the current KUBECONFIG. It installs the operator with the commands of the quick start,
runs two pipelines and the commands of operator/docs/operations.md, kills a worker, deletes a pod, restarts the operator,
upgrades the release, rolls it back and removes it. Records arrive all the time. At the end, the test checks that no record is
missing or duplicated. This takes about 20 minutes on two cores.

The test needs the permissions of a cluster administrator, 6 GiB of memory, and a cluster that has no HamstringPipelines. It
creates two namespaces, and removes everything that it created, even if it fails or is interrupted.

  --registry REGISTRY    The registry with the images. Default: they are already on the nodes. For kind, load them with:
                           kind load image-archive {operator,samples/e2e,worker-image/*}/target/*-image.tar
  --build                Builds the images and pushes them to REGISTRY first.
  --bootstrap HOST:PORT  Uses this Kafka (4.0 or newer, without encryption or passwords) instead of a broker in the cluster.
                         All pods must be able to reach HOST. At the end, the test deletes the topics that it used.
  --input FILE           Sends this DNS log, plain or gzipped, to the DNS pipeline instead of generated records. The input
                         topic then exists before the pipeline, with 2 partitions, and must keep them.
  --upgrade-from FOLDER  Starts with the chart and the pipelines of an earlier release, whose sources are in FOLDER. The step
                         upgrade then installs this release, and does not roll back. The images of both must be available.
  --set NAME=VALUE       Adds a value to "helm install". Can be repeated.
  --skip STEP            Skips dns-pipeline, operations, kill-worker, delete-pod, restart-operator, upgrade or uninstall.
                         Can be repeated.
  --patience FACTOR      Multiplies all time limits, for a slow cluster.
  --help                 Shows this text.

Exit codes: 0 all checks passed; 1 a check failed; 2 the test cannot start, and the message says why; 130 interrupted.
END
}

refuse() {
  echo "cluster-test.sh: $*" >&2
  exit 2
}

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
registry=docker.io/library build=false bootstrap='' settings=() skipped=' ' patience=1 input='' previous=''

while [ $# -gt 0 ]; do
  case $1 in
    --registry | --bootstrap | --set | --skip | --patience | --input | --upgrade-from)
      [ $# -gt 1 ] || refuse "$1 needs a value; see --help"
      ;;
  esac
  case $1 in
    --registry) registry=$2 && shift ;;
    --bootstrap) bootstrap=$2 && shift ;;
    --set) settings+=(--set "$2") && shift ;;
    --skip)
      case $2 in
        dns-pipeline | operations | kill-worker | delete-pod | restart-operator | upgrade | uninstall) skipped+="$2 " ;;
        *) refuse "there is no step '$2' to skip; see --help" ;;
      esac
      shift
      ;;
    --patience)
      [[ $2 =~ ^[1-9][0-9]?$ ]] || refuse "--patience must be a number from 1 to 99, was '$2'"
      patience=$2 && shift
      ;;
    --input)
      [ -f "$2" ] && [ -r "$2" ] || refuse "--input: $2 is not a readable file"
      input=$2 && shift
      ;;
    --upgrade-from)
      [ -f "$2/helm/hamstring-operator/Chart.yaml" ] ||
        refuse "--upgrade-from: $2 has no helm/hamstring-operator; name the root folder of a release"
      previous=$2 && shift
      ;;
    --build) build=true ;;
    -h | --help) usage && exit ;;
    *) refuse "unknown option '$1'; see --help" ;;
  esac
  shift
done

takes_part() { [[ $skipped != *" $1 "* ]]; }
version_in() { sed -n 's/^appVersion: *//p' "$1/helm/hamstring-operator/Chart.yaml" | tr -d '"'; }
version=$(version_in "$root")

[ -z "$input" ] || takes_part dns-pipeline || refuse "--input needs the step dns-pipeline; do not skip it"
if [ -n "$previous" ]; then
  takes_part upgrade || refuse "--upgrade-from needs the step upgrade; do not skip it"
  [ "$(version_in "$previous")" != "$version" ] ||
    refuse "--upgrade-from: both charts have the appVersion $version, so no image would change"
fi

# --- What the test needs -------------------------------------------------------------------------------------------------

for tool in kubectl helm curl; do
  command -v "$tool" >/dev/null || refuse "$tool is not installed"
done
answer=$(kubectl version 2>&1) || refuse "the cluster does not answer: $(tail -n 1 <<<"$answer")"
for right in "create namespaces" "create customresourcedefinitions.apiextensions.k8s.io" \
  "create clusterroles.rbac.authorization.k8s.io" "create pods --subresource=exec"; do
  # shellcheck disable=SC2086
  kubectl auth can-i $right --all-namespaces >/dev/null 2>&1 || refuse "you may not $right on this cluster"
done
if kubectl get crd hamstringpipelines.hamstring.io >/dev/null 2>&1; then
  refuse "the cluster has HamstringPipelines already, and the test would disturb them. If nobody needs them:" \
    "kubectl delete crd hamstringpipelines.hamstring.io"
fi

id=hamstring-test-$(printf '%04x%04x' $RANDOM $RANDOM)
operator_namespace=$id-operator
namespace=$id-pipelines
evidence=$root/target/cluster-test
work=$(mktemp -d)
log=$work/commands.log
created=false
failures=0
# Where messages go, also while the output of a step goes to the log.
exec 3>&1 4>&2

# --- Cleaning up ---------------------------------------------------------------------------------------------------------

# What explains a failure is deleted with the namespaces, so it is kept here.
collect_evidence() {
  local space pod
  rm -rf "$evidence"
  mkdir -p "$evidence"
  cp "$log" "$evidence"
  for space in "$operator_namespace" "$namespace"; do
    kubectl -n "$space" get pods,deployments,events -o wide >"$evidence/$space.txt" 2>&1
    for pod in $(kubectl -n "$space" get pods -o name 2>/dev/null); do
      kubectl -n "$space" logs "$pod" --tail=2000 >"$evidence/${pod#*/}.log" 2>&1
      kubectl -n "$space" logs "$pod" --tail=2000 --previous >"$evidence/${pod#*/}-previous.log" 2>/dev/null
    done
  done
  kubectl -n "$namespace" get hamstringpipelines -o yaml >"$evidence/pipelines.yaml" 2>&1
  find "$evidence" -type f -empty -delete
  echo "Logs, Events and statuses are in $evidence."
}

remove_all() {
  local topics
  topics=$(sed -n 's/^topics=/--topics=/p' "$work"/feed-* 2>/dev/null | sed 's/ groups=/ --groups=/')
  kubectl -n "$namespace" delete hamstringpipelines --all --timeout=60s
  helm uninstall hamstring --namespace "$operator_namespace" --wait --timeout 60s
  if [ -n "$bootstrap" ] && [ -n "$topics" ]; then
    # Kafka does not delete a group that has members.
    kubectl -n "$namespace" wait --for=delete pod -l app.kubernetes.io/name=hamstring-worker --timeout=60s
    # shellcheck disable=SC2086
    run_program clean '' clean "--bootstrap=$bootstrap" $topics
    finish_program clean 60
  fi
  # Nobody else had pipelines when the test began.
  if [ -z "$(kubectl get hamstringpipelines --all-namespaces -o name)" ]; then
    kubectl delete crd hamstringpipelines.hamstring.io --timeout=60s
  fi
  kubectl delete namespace "$namespace" "$operator_namespace" --timeout=180s
}

end() {
  local status=$?
  trap - EXIT
  trap '' INT TERM
  set +e
  exec >&3 2>&4
  # shellcheck disable=SC2046
  kill $(jobs -p) 2>/dev/null
  if $created; then
    [ $status = 0 ] || collect_evidence
    echo "Removing what the test created ..."
    remove_all >>"$log" 2>&1
    for space in "$namespace" "$operator_namespace"; do
      kubectl get namespace "$space" >/dev/null 2>&1 && echo "The namespace $space is still there."
    done
  fi
  rm -rf "$work"
  exit $status
}
trap end EXIT
trap 'exit 130' INT TERM
trap 'echo "cluster-test.sh: line $LINENO failed: $BASH_COMMAND" >&4' ERR

# --- The commands of the quick start -------------------------------------------------------------------------------------

# shell_blocks PAGE SECTIONS FILE: writes the shell blocks of these sections to FILE1, FILE2 and so on.
shell_blocks() {
  awk -v sections="$2" -v file="$3" '
    /^## / { here = ($0 ~ sections) }
    here && /^ *```sh$/ { indent = index($0, "`"); copy = ++step; next }
    /^ *```$/ { copy = 0 }
    copy { print substr($0, indent) > (file copy) }' "$root/$1"
}

shell_blocks operator/docs/images.md '^## Push to a registry$' "$work/step-build"
shell_blocks operator/docs/quick-start.md '^## [125][.] ' "$work/step-"
for step in build1:mvnw '1:helm install' 2:samples/kafka.yaml '3:send detections' '4:show alerts'; do
  grep -q "${step#*:}" "$work/step-${step%%:*}" 2>/dev/null ||
    refuse "the manual no longer has '${step#*:}' in the expected step; this script has to follow the new steps"
done

# They run in a copy of the files that they name. Its pipelines are changed as a user would change them: for another Kafka, for
# the current namespace, and with record ids, by which the test accounts for the records.
mkdir "$work/samples" "$work/bin"
cp -R "${previous:-$root}/helm" "$work"
cp "$root/samples/kafka.yaml" "$root/samples/detections.jsonl" "$work/samples"
for pipeline in minimal dns; do
  awk -v bootstrap="${bootstrap:-kafka-bootstrap:9092}" -v audit="hamstring-audit-$pipeline" '
    /^  namespace:/ { next }
    { sub(/kafka-bootstrap:9092/, bootstrap); print }
    /^spec:/ { print "  audit: {recordIds: true, topic: " audit "}" }' \
    "${previous:-$root}/samples/$pipeline-pipeline.yaml" >"$work/samples/$pipeline-pipeline.yaml"
done

# On its way, "helm install" gets the options --set and the namespace of this test. The last --namespace counts.
settings=(--namespace "$operator_namespace" --set statusPage.enabled=true ${settings[@]+"${settings[@]}"})
cat >"$work/bin/helm" <<END
#!/usr/bin/env bash
[ "\$1" != install ] || set -- "\$@" $(printf '%q ' "${settings[@]}")
exec $(printf '%q' "$(command -v helm)") "\$@"
END
chmod +x "$work/bin/helm"

# Restarts, scales, stops and pauses the smallest pipeline with the commands of the page.
run_operations() {
  local block
  shell_blocks operator/docs/operations.md '^## (Check|Restart|Scale|Suspend|Pause) ' "$work/operation-"
  for block in "$work"/operation-*; do
    echo "== $(cat "$block")"
    bash -euo pipefail "$block" || return 1
  done
  kubectl scale deployment/minimal-alerter --replicas=1
  kubectl wait --for=condition=Ready hpl/minimal "--timeout=$((60 * patience))s"
}

# readme_step BLOCK FOLDER: runs a block of commands as it stands, but for the value of REGISTRY.
readme_step() {
  grep -v '^export REGISTRY=' "$work/step-$1" >"$work/commands"
  (cd "$2" && PATH=$work/bin:$PATH REGISTRY=$registry bash -euo pipefail "$work/commands") >>"$log" 2>&1
}

# --- Checks --------------------------------------------------------------------------------------------------------------

print_row() { printf '%-66s %9s %9s  %s\n' "$@"; }

# check_time WHAT SECONDS LIMIT
check_time() {
  local verdict=passed limit=$(($3 * patience))
  awk -v seconds="$2" -v limit=$limit 'BEGIN { exit !(seconds <= limit) }' || verdict=FAILED failures=$((failures + 1))
  print_row "$1" "$2 s" "$limit s" $verdict
}

# check WHAT COMMAND...
check() {
  local what=$1 verdict=passed
  shift
  "$@" >>"$log" 2>&1 || verdict=FAILED failures=$((failures + 1))
  print_row "$what" '' '' $verdict
}

# Ends the test when it makes no sense to go on.
give_up() {
  print_row "$1" '' '' FAILED
  tail -n 15 "$log"
  exit 1
}

# The command of operator/docs/runbook.md for a CRD that is older than the operator.
apply_crd() {
  helm template hamstring "$root/helm/hamstring-operator" --show-only templates/crd.yaml |
    kubectl apply --server-side --field-manager=helm -f -
}

# Opens the status page of the operator as operator/docs/monitoring.md says, but on any free port.
status_page_answers() {
  local forward port status=0
  kubectl port-forward --namespace "$operator_namespace" deployment/hamstring-operator :8090 >"$work/forward" 2>&1 &
  forward=$!
  wait_until 30 grep 'Forwarding from 127' "$work/forward" || true
  port=$(sed -n 's/^Forwarding from 127.0.0.1:\([0-9]*\) .*/\1/p' "$work/forward")
  curl -fsS "http://localhost:$port/" || status=1
  kill $forward
  return $status
}

# wait_until SECONDS COMMAND...
wait_until() {
  local end=$((SECONDS + $1 * patience))
  shift
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || return 1
    sleep 1
  done
}

# --- Programs of the samples' image in pods ------------------------------------------------------------------------------

# run_program POD PIPELINE ARGUMENT...: starts a program that can read the configuration of the pipeline's workers, if a
# pipeline is named.
run_program() {
  local pod=$1 pipeline=$2 map volume='emptyDir: {}'
  shift 2
  if [ -n "$pipeline" ]; then
    volume='projected: {sources: ['
    for map in $(kubectl -n "$namespace" get deployments -l "app.kubernetes.io/instance=$pipeline" \
      -o 'jsonpath={.items[*].spec.template.spec.volumes[?(@.name=="config")].configMap.name}'); do
      volume+="{configMap: {name: $map, items: [{key: config.yaml, path: $map.yaml}]}}, "
    done
    volume+=']}'
  fi
  kubectl -n "$namespace" apply -f - <<END >>"$log" 2>&1
apiVersion: v1
kind: Pod
metadata:
  name: $pod
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: program
      image: $registry/hamstring-samples:$version
      args: [$(printf '"%s", ' "$@")]
      resources: {requests: {cpu: 50m, memory: 384Mi}, limits: {memory: 384Mi}}
      securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumeMounts:
        - {name: config, mountPath: /etc/pipeline}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - name: config
      $volume
    - name: tmp
      emptyDir: {}
END
}

phase_is() { [[ $(kubectl -n "$namespace" get pod "$1" -o 'jsonpath={.status.phase}') =~ ^($2)$ ]]; }

# finish_program POD SECONDS: waits for the program's end; fails when the program failed.
finish_program() {
  wait_until "$2" phase_is "$1" 'Succeeded|Failed' || true
  kubectl -n "$namespace" logs "$1" || true
  phase_is "$1" Succeeded
}

# A feed prints a line a second, "fed=4711 STAGE=SECONDS ...": how many records it fed, and how long records have waited at each
# stage. feed_lines PIPELINE reads them.
feed_lines() {
  kubectl logs "feed-$1" >"$work/feed-$1" 2>>"$log" || true
  grep '^fed=' "$work/feed-$1" || true
}

has_fed() { [ -n "$(feed_lines "$1")" ]; }

# The pipeline whose records are watched while things break, one of its stages with several workers, and one with a single one.
watched=dns several=dga-detector single=dga-filter pipelines='minimal dns'
if ! takes_part dns-pipeline; then watched=minimal several=alerter single=alerter pipelines=minimal; fi
[ -z "$input" ] || single=logserver

# The number of the latest line of its feed.
feed_line() { feed_lines $watched | wc -l; }

# longest_wait LINE: how long records have waited at its slowest stage since that line.
longest_wait() {
  feed_lines $watched | awk -v from="$1" '
    NR > from { for (i = 2; i <= NF; i++) { split($i, stage, "="); if (stage[2] > longest) longest = stage[2] + 0 } }
    END { printf "%.1f", longest }'
}

# Batches of the DNS pipeline take two seconds to fill, so short waits are normal.
records_flow() { awk -v wait="$(longest_wait $(($(feed_line) - 3)))" 'BEGIN { exit !(wait < 5) }'; }

# check_waits WHAT LINE LIMIT: waits until records flow, and checks how long they have waited since that line.
check_waits() {
  sleep 10
  wait_until 90 records_flow || true
  if [ "$(feed_line)" -gt "$2" ] && phase_is "feed-$watched" Running; then
    check_time "$1" "$(longest_wait "$2")" "$3"
  else
    check "$1: pod feed-$watched stopped reporting" false
  fi
}

# --- The cluster ---------------------------------------------------------------------------------------------------------

is_ready() { kubectl wait --for=condition=Ready "hpl/$1" --timeout=$(($2 * patience))s; }
operator_pod() { kubectl -n "$operator_namespace" get pods -l app.kubernetes.io/instance=hamstring -o "jsonpath=$1"; }
operator_rollout() {
  kubectl -n "$operator_namespace" rollout "$1" deployment -l app.kubernetes.io/instance=hamstring "${@:2}" >>"$log" 2>&1
}
worker_of() { kubectl get pods -l "app.kubernetes.io/component=$1" -o 'jsonpath={.items[0].metadata.name}'; }
restarts_of() { kubectl get pod "$1" -o 'jsonpath={.status.containerStatuses[0].restartCount}'; }
has_restarted() { [ "$(restarts_of "$1")" -gt "$2" ]; }

# The name of the operator's pod, how often it was restarted, and since when it has been ready.
operator_state() {
  operator_pod '{.items[*].metadata.name} {.items[*].status.containerStatuses[0].restartCount} '
  operator_pod '{.items[*].status.conditions[?(@.type=="Ready")].lastTransitionTime}'
}

# Ends a worker's process without any grace. The worker's image has no shell, and the kernel shields the first process of a
# container from the signals of the others, SIGKILL included. So this starts Java programs beside the worker, each smaller than
# the worker, until the container needs more memory than it may have. Then the kernel kills the largest process, or all of them.
# keytool is part of every Java runtime; it waits for a password and keeps its memory meanwhile.
kill_worker_process() {
  mkfifo "$work/no-password"
  exec 9<>"$work/no-password"
  for _ in 1 2 3 4 5 6 7 8; do
    kubectl exec -i "$1" -- /opt/java/bin/java -Xms48m -Xmx48m -XX:+AlwaysPreTouch -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
      sun.security.tools.keytool.Main -importpass -alias none -keystore /tmp/none <&9 >>"$log" 2>&1 &
  done
}

# workers_have SECRET: whether all workers run with that pull secret, or with none if it is empty.
workers_have() {
  local secrets
  secrets=$(kubectl get pods -l app.kubernetes.io/name=hamstring-worker \
    -o 'jsonpath={range .items[*]}[{.spec.imagePullSecrets[*].name}]{"\n"}{end}' | sort -u)
  [ "$secrets" = "[$1]" ]
}

# check_replacement WHAT SECRET BEGAN: waits until all workers run with that pull secret, and checks the time since BEGAN.
check_replacement() {
  local limit=474
  if ! wait_until $limit workers_have "$2"; then
    check "$1: old workers remain after $((limit * patience)) s" false
  elif ! is_ready $watched 60 >>"$log" 2>&1; then
    check "$1: the pipeline is not Ready" false
  else
    check_time "$1" $((SECONDS - $3)) $limit
  fi
}

# Fails if a condition reports a problem, or if the conditions cannot be read.
no_problems() {
  local conditions
  conditions=$(kubectl get hamstringpipelines \
    -o 'jsonpath={range .items[*].status.conditions[?(@.status=="True")]}{.type}{"\n"}{end}') &&
    ! grep -vxE 'Ready|Healthy|SpecValid|Progressing' <<<"$conditions"
}

has_events() { [ -n "$(kubectl get events --field-selector involvedObject.kind=HamstringPipeline -o name)" ]; }

source "$root/samples/cluster-test/log-file.sh"
source "$root/samples/cluster-test/release-upgrade.sh"

# --- The test ------------------------------------------------------------------------------------------------------------

if $build; then
  echo "Building the images and pushing them to $registry ..."
  readme_step build1 "$root" || give_up "the images are built and pushed"
fi

# The commands of the quick start use the current namespace, so the test needs a KUBECONFIG of its own.
(umask 077 && kubectl config view --raw --minify --flatten >"$work/kubeconfig")
export KUBECONFIG=$work/kubeconfig
kubectl config set-context --current --namespace="$namespace" >>"$log"

test_began=$SECONDS
print_row check measured limit ''
created=true
for space in "$operator_namespace" "$namespace"; do
  kubectl create namespace "$space" >>"$log"
  kubectl label namespace "$space" pod-security.kubernetes.io/enforce=restricted >>"$log"
done

began=$SECONDS
readme_step 1 "$work" || give_up "the operator is installed (quick start, step 1)"
check_time "the operator is installed and ready (quick start, step 1)" $((SECONDS - began)) 120
check "helm test" helm test hamstring --namespace "$operator_namespace"
[ -n "$previous" ] || check "the CRD can be applied again" apply_crd
check "the status page answers" status_page_answers
steady=$(operator_state)

began=$SECONDS
if [ -z "$bootstrap" ]; then
  readme_step 2 "$work" || give_up "a Kafka broker runs (quick start, step 2)"
else
  run_program check '' check "--bootstrap=$bootstrap"
  finish_program check 60 >>"$log" 2>&1 || give_up "$bootstrap answers, and has no topics that the test would use"
fi
# The quick start's own pipeline requires a password, which --bootstrap and the programs of this test do not have.
kubectl apply -f "$work/samples/minimal-pipeline.yaml" >>"$log" 2>&1 || give_up "the smallest pipeline is applied"
is_ready minimal 180 >>"$log" 2>&1 || give_up "the smallest pipeline is Ready"
check_time "the smallest pipeline is Ready, with its Kafka" $((SECONDS - began)) 180
if [ -z "$bootstrap" ]; then
  readme_step 3 "$work" || give_up "sample records are sent (quick start, step 5)"
  readme_step 4 "$work" || give_up "their results are shown (quick start, step 5)"
  check "each sample record has one result (quick start, step 5)" test "$(grep -c '"sample-[123]"' "$log")" = 3
fi

if takes_part operations; then
  check "the commands of operator/docs/operations.md" run_operations
fi

if takes_part dns-pipeline; then
  [ -z "$input" ] || input_topic create-topic >>"$log" 2>&1 || give_up "the input topic is created"
  began=$SECONDS
  kubectl apply -f "$work/samples/dns-pipeline.yaml" >>"$log"
  is_ready dns 240 >>"$log" 2>&1 || give_up "the DNS pipeline is Ready"
  check_time "the DNS pipeline is Ready" $((SECONDS - began)) 180
fi

for pipeline in $pipelines; do
  if [ -n "$input" ] && [ "$pipeline" = dns ]; then
    feed_log_file "$input" zstd $((60 + 30 * patience)) >>"$log" 2>&1 || give_up "$input is copied to the cluster"
  else
    run_program "feed-$pipeline" "$pipeline" feed --rate=50 --compression=zstd
  fi
  wait_until 90 has_fed "$pipeline" || give_up "records arrive at the pipeline $pipeline"
done
if [ -n "$input" ]; then
  # The file ends, so the kill cannot wait until a slow cluster has caught up.
  sleep 20
else
  check_waits "records wait at a stage while nothing happens" 0 10
fi

if takes_part kill-worker; then
  pod=$(worker_of $several) restarts=$(restarts_of "$pod") line=$(feed_line)
  kill_worker_process "$pod"
  check "the process of a worker is killed" wait_until 60 has_restarted "$pod" "$restarts"
  [ -z "$input" ] || check "the log file was still being sent" log_file_is_being_sent
  check_waits "records wait after a worker was killed" "$line" 30
fi

if takes_part delete-pod; then
  line=$(feed_line)
  kubectl delete pod "$(worker_of $single)" --grace-period=0 --force >>"$log" 2>&1
  check_waits "records wait after the only pod of a stage was deleted" "$line" 30
fi

check "the operator was ready all the time and never restarted" test "$(operator_state)" = "$steady"

if takes_part restart-operator; then
  began=$SECONDS line=$(feed_line)
  operator_rollout restart
  if operator_rollout status --timeout=$((120 * patience))s && is_ready $watched 120 >>"$log" 2>&1; then
    check_time "the operator restarts, and the pipeline is Ready" $((SECONDS - began)) 60
  else
    check "the operator restarts, and the pipeline is Ready" false
  fi
  check_waits "records wait while the operator restarts" "$line" 10
fi

if [ -n "$previous" ]; then
  upgrade_release "$root/helm/hamstring-operator" "$version" "$operator_namespace" "$patience"
elif takes_part upgrade; then
  # A pull secret that nobody needs changes the pods of operator and workers, as new images would.
  for space in "$operator_namespace" "$namespace"; do
    kubectl -n "$space" create secret docker-registry cluster-test --docker-server=registry.invalid --docker-username=none \
      --docker-password=none >>"$log"
  done
  began=$SECONDS line=$(feed_line)
  check "the release is upgraded" helm upgrade hamstring "$work/helm/hamstring-operator" --namespace "$operator_namespace" \
    --reuse-values --set 'imagePullSecrets[0].name=cluster-test' --wait --timeout $((2 * patience))m
  check_replacement "all workers are replaced" cluster-test "$began"
  check_waits "records wait during the upgrade" "$line" 30

  began=$SECONDS line=$(feed_line)
  check "the release is rolled back" helm rollback hamstring 1 --namespace "$operator_namespace" \
    --wait --timeout $((2 * patience))m
  check_replacement "all workers are replaced again" '' "$began"
  check_waits "records wait during the rollback" "$line" 30
fi

if [ -n "$input" ]; then
  check "the whole log file is sent" wait_until 300 log_file_is_sent
  check "the input topic still has 2 partitions" input_topic check-topic
fi

check "no condition reports a problem" wait_until 120 no_problems
for pipeline in $pipelines; do check "the pipeline $pipeline is Ready" is_ready "$pipeline" 60; done
check "the operator has written Events" has_events

if takes_part uninstall; then
  line=$(feed_line)
  check "the release is removed" helm uninstall hamstring --namespace "$operator_namespace" --wait --timeout 1m
  check "the pipelines are still there" kubectl get hpl $pipelines
  check_waits "records wait without an operator" "$line" 10
fi

for pipeline in $pipelines; do
  fed=$(feed_lines "$pipeline" | tail -n 1 | sed 's/^fed=\([0-9]*\).*/\1/')
  kubectl delete pod "feed-$pipeline" >>"$log"
  run_program "audit-$pipeline" "$pipeline" audit "--fed=$fed"
  check "$fed records of the pipeline $pipeline: none lost, none duplicated" finish_program "audit-$pipeline" 180
  kubectl logs "audit-$pipeline" | sed 's/^/    /' || true
done

check_time "the whole test" $((SECONDS - test_began)) 1406
if [ $failures -gt 0 ]; then
  echo "$failures checks failed."
  exit 1
fi
echo "All checks passed."
