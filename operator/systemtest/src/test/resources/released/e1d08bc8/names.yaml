# Names that commit e1d08bc8 added. Never remove one. If their code moves, change the pattern after "in".
alerts: [HamstringPartitionBlocked, HamstringFallingBehind]
scripts: [worker-image/bench/publish.sh]
definitions:
  condition types, reasons and states of a version:
    in: "operator/src/main/**.{java,xml}"
    names: [FallingBehind, HotPartition, NotFallingBehind, NothingProcessed, OnTrial, RateLimited, RolledBack, SlowProcessing, TooFewWorkers]
  metrics of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring_operator_build, hamstring_operator_leading, hamstring_pipeline_problem, hamstring_pipeline_unjudged]
