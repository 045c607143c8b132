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

# upgrade_release CHART VERSION NAMESPACE PATIENCE
upgrade_release() {
  local line generations
  line=$(feed_line)
  generations=$(pipeline_generations)
  check "the earlier release is upgraded" helm upgrade hamstring "$1" --namespace "$3" --reset-then-reuse-values \
    --wait --timeout "$((2 * $4))m"
  check "all workers run version $2" wait_until 240 workers_run "$2"
  check_waits "records wait during the upgrade" "$line" 30
  check "no pipeline was edited" test "$(pipeline_generations)" = "$generations"
}
