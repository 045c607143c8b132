# Names that commit ec9e55dd added. Never remove one. If their code moves, change the pattern after "in".
alerts: [HamstringStateNearlyFull]
scripts: [worker-image/bench/previous-release.sh]
definitions:
  reasons of conditions and Events, and states of a rollout:
    in: "operator/src/main/**.{java,xml}"
    names: [Blocked, MaxWaitExceeded, RollingOut, ScaleDownBlocked, ScaledToZeroExternally, StateIncreased, Untested, VersionProven,
      WaitingForSecrets]
  metrics of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring_stage_membership_losses, hamstring_stage_state_nearly_full, hamstring_stage_state_usage_ratio]
  options of status:
    in: "operator/cli/src/main/**/status/*.java"
    names: [--all-namespaces, --wait, -A]
