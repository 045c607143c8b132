# Names that commit 34c5e337 added. Never remove one. If their code moves, change the pattern after "in".
alerts: []
scripts: []
definitions:
  reasons of conditions and Events:
    in: "operator/src/main/**.{java,xml}"
    names: [TransactionsRefused]
  entries of the rollout ConfigMap:
    in: "worker-image/contract/src/main/**.java"
    names: [excused, judged]
  options of status:
    in: "operator/cli/src/main/**/status/*.java"
    names: [--allow-untested]
