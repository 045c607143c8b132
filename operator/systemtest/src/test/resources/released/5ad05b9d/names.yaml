# Names that commit 5ad05b9d added. Never remove one. If their code moves, change the pattern after "in".
alerts: []
scripts: []
definitions:
  variables of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [HAMSTRING_WORKER_DISRUPTION_BUDGETS]
  options of replay:
    in: "operator/cli/src/main/**/{replay,cluster}/*.java"
    names: [--action, --context, --id, --kubeconfig, --namespace, --offset, --partition, --print, --time, --timeout, --topic, --yes]
  options of dead-letters and state:
    in: "operator/cli/src/main/**/inspect/*.java"
    names: [--bootstrap-server, --command-config, --key, --output, --since]
