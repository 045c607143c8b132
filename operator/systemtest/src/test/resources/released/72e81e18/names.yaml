# Names that commit 72e81e18 added. Never remove one. If their code moves, change the pattern after "in".
alerts: []
scripts: []
definitions:
  reasons of the autoscaler and of Events:
    in: "operator/src/main/**.{java,xml}"
    names: [MaximumReached, Sleeping, StageProblemEnded, Waking]
  variables of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [HAMSTRING_AWS_MSK_IAM]
