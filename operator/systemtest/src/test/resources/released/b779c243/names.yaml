# Names that commit b779c243 added. Never remove one. If their code moves, change the pattern after "in".
alerts: [HamstringRetentionRisk, HamstringStateDegraded, HamstringWritesDelayed]
scripts: [operator/cli/src/package/bin/hamstring]
definitions:
  condition types, reasons and phases:
    in: "operator/src/main/**.{java,xml}"
    names: [ChangelogNotCompacted, ChangelogUnavailable, Committing, Completed, DryRun, InputExpiresSoon, ListenerExpectsTls,
      NoRecordSucceeds, NoRetentionRisk, NotAKafkaListener, OffsetsExpireSoon, OffsetsMissing, OffsetsVanished,
      OutputExpiresSoon, PartitionsNotAdded, RecordsDeleted, RecordsUnreadable, Replaying, ReplicationFactorReduced,
      RetentionNotInherited, RetentionRisk, RolloutFailed, StageCannotRun, StateDegraded, StateIntact, StateLost,
      StateMemoryFull, StateStartedEmpty, Stopping, Throttled, TooFewInSyncReplicas, WaitingForChangelog, WritesAccepted,
      WritesDelayed]
  annotations:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring.io/dead-letters, hamstring.io/halted, hamstring.io/stop-first]
  variables of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [HAMSTRING_OPENSHIFT, HAMSTRING_TOKEN_FILES, HAMSTRING_WORKER_RESTRICTIONS]
  variables of the worker:
    in: "worker-image/*/src/main/**.{java,xml}"
    names: [HAMSTRING_DEAD_LETTERS, HAMSTRING_ROLLOUT_DIR, HAMSTRING_TEMPLATE]
  options of cluster-test.sh:
    in: "samples/cluster-test.sh"
    names: [--input, --upgrade-from]
  options of run-local.sh:
    in: "**/RunOptions.java"
    names: [--input-format, --output]
  options of validate:
    in: "**/ValidateCommand.java"
    names: [--strict, --values]
  options of the benchmark:
    in: "**/BenchmarkMain.java"
    names: [--warm-up-rounds, --workloads]
