# shellcheck shell=bash
# The step of "cluster-test.sh --upgrade-from", which replaces an earlier release while records arrive.

# workers_run TAG: whether the images of all workers have this tag.
workers_run() {
  local tags
  tags=$(kubectl get pods -l app.kubernetes.io/name=hamstring-worker \
    -o 'jsonpath={range .items[*]}{.spec.containers[0].image}{"\n"}{end}' | sed 's/.*://' | sort -u)
  [ "$tags" = "$1" ]
}

# Changes when a pipeline is edited or recreated.
pipeline_generations() { kubectl get hamstringpipelines -o 'jsonpath={.items[*].metadata.uid} {.items[*].metadata.generation}'; }

# Prints how many stages have a worker of this version that is not ready yet.
starting_stages() {
  kubectl get pods -l app.kubernetes.io/name=hamstring-worker -o "jsonpath={range .items[*]}{.spec.containers[0].image} \
{.metadata.ownerReferences[0].name} {.status.conditions[?(@.type=='Ready')].status}{'\n'}{end}" |
    awk -v tag=":$1" 'substr($1, length($1) - length(tag) + 1) == tag && $3 != "True" { print $2 }' | sort -u | wc -l
}

# upgrade_ends VERSION FILE: like workers_run, and adds the number of stages that roll out to the file.
upgrade_ends() { starting_stages "$1" >>"$2" && workers_run "$1"; }

# upgrade_release CHART VERSION NAMESPACE PATIENCE
upgrade_release() {
  local line generations counts most
  counts=$(mktemp)
  line=$(feed_line)
  generations=$(pipeline_generations)
  check "the earlier release is upgraded" helm upgrade hamstring "$1" --namespace "$3" --reset-then-reuse-values \
    --wait --timeout "$((2 * $4))m"
  check "all workers run version $2" wait_until 240 upgrade_ends "$2" "$counts"
  most=$(sort -n "$counts" | tail -n 1)
  rm "$counts"
  check "at most 2 stages roll out at once (seen: $most)" test "$most" -le 2
  check_waits "records wait during the upgrade" "$line" 30
  check "no pipeline was edited" test "$(pipeline_generations)" = "$generations"
}
