# The names that the manual of 0.8.0 shows. If their code moves, change the pattern after "in".
alerts: [HamstringAbortsWhileLagGrows, HamstringBlockedByTransaction, HamstringDataLoss, HamstringDeadLetterUnavailable,
  HamstringFallingBehind, HamstringGhostMember, HamstringIdentityConflict, HamstringInputWithoutOutput,
  HamstringKafkaUnreachable, HamstringMaxPollExceeded, HamstringMisconfigured, HamstringNotAuthorized, HamstringNotReady,
  HamstringOperatorCannotWatch, HamstringOperatorCrdOutdated, HamstringOperatorDown, HamstringOperatorMemory,
  HamstringOperatorQueueStuck, HamstringOperatorReconcileFails, HamstringPartitionBlocked, HamstringPartitionStalled,
  HamstringPoisonRecords, HamstringProcessorUnavailable, HamstringReadyUnknown, HamstringRecordsRejected,
  HamstringRepeatedMembershipLoss, HamstringRetentionRisk, HamstringSinkUnavailable, HamstringSlowBatches, HamstringSpecInvalid,
  HamstringStalled, HamstringStateDegraded, HamstringStateNearlyFull, HamstringStatusWritesFail, HamstringTopicMissing,
  HamstringWorkersNotReady, HamstringWritesDelayed]
scripts: [operator/cli/src/package/bin/hamstring, samples/cluster-test.sh, samples/drill.sh, samples/run-local.sh]
definitions:
  condition types, reasons and states:
    in: "operator/src/main/**.{java,xml}"
    names: [AbortsWhileLagGrows, ApplyFailed, BatchesNearMaxPollInterval, BatchesPostponed, Blocked, BlockedByTransaction,
      BrokersIncompatible, ChangeReverted, ChangelogNotCompacted, ChangelogSettingsRefused, ChangelogUnavailable,
      ClickHouseMisconfigured, ClickHouseNotAuthorized, ClickHouseOverloaded, ClickHouseUnavailable, ClickHouseUnreachable,
      ClientSettingsRejected, ClusterReplaced, Committing, Completed, DataLoss, DatabaseAhead, DatabaseBehind, DatabaseBusy,
      DatabaseMisconfigured, DatabaseNotAuthorized, DatabaseReadOnly, DatabaseUnreachable, DeadLetterTopicUnavailable,
      DeadLetterUnavailable, DeadWorkerInGroup, DeliveriesLost, Draining, DryRun, FallingBehind, FencingNotAuthorized,
      ForeignMember, GhostMember, Healthy, HotPartition, IdentityConflict, InputExpiresSoon, InputTopicCreated,
      InputWithoutOutput, InstanceFenced, InvalidRecords, KafkaUnreachable, LagGrowsWithAborts, LagUnknown, LimitsChanged,
      ListenerExpectsTls, LoadDecreased, LoadFits, LoadIncreased, LogTruncated, LookupTableBlocked, LookupTableEmpty,
      LookupTableFeederBehind, LookupTableIncomplete, LookupTableLoading, LookupTableMissing, LookupTableNotAuthorized,
      LookupTableNotCompacted, LookupTableTooLarge, LookupTableUnavailable, MaxPollExceeded, MaxWaitExceeded, MaximumReached,
      Measuring, MemberListedTwice, MembershipsLost, MinInSyncReplicasRefused, Misconfigured, NoRecentInformation,
      NoRecordSucceeds, NotAKafkaListener, NotAuthorized, NotObservedYet, NothingCommitted, NothingProcessed, OffsetsExpireSoon,
      OffsetsFromAnotherCluster, OffsetsLost, OffsetsMissing, OffsetsNotStable, OffsetsRestored, OffsetsVanished,
      OffsetsWentBack, OnTrial, OperatorDisconnected, OperatorNotAuthorized, OutputExpiresSoon, PartitionBlocked,
      PartitionNotProcessed, PartitionStalled, PartitionsNotAdded, PartitionsNotRemoved, PartitionsRejected,
      PartitionsUnavailable, Paused, PodsNotReady, PodsNotWatched, PoisonRecords, PollTooLate, ProcessorUnavailable,
      Progressing, RateLimited, Ready, RecordsDeleted, RecordsLeftOut, RecordsRejected, RecordsSkipped, RecordsTooLate,
      RecordsUnreadable, RepeatedMembershipLoss, Replaying, ReplicationFactorReduced, RetentionInherited, RetentionNotInherited,
      RetentionRisk, RolledBack, RollingOut, RolloutFailed, RolloutHalted, RolloutInProgress, ScaleDownBlocked,
      ScaleDownDelayed, ScaledToZero, ScaledToZeroExternally, Settled, SharedWithAnotherPipeline, SinkUnavailable, Sleeping,
      SlowBatches, SlowProcessing, SlowRestore, SpecInvalid, SpecValid, SpecValidWithWarnings, StageCannotRun, Stalled,
      StateDegraded, StateIncreased, StateLost, StateMemoryFull, StateMismatch, StatePartitionsAdded, StateStartedEmpty,
      StatusRejected, Stopping, Suspended, Throttled, TooFewInSyncReplicas, TooFewWorkers, TopicDoesNotExist, TopicMissing,
      TopicRejected, TransactionMarkerMissing, TransactionOpen, TransactionsRefused, UnknownWorker, UnprovenState,
      UnsafeChangelogSettings, Untested, UsedByAnotherPipeline, VersionProven, VersionWithoutOutput, WaitingForChangelog,
      WaitingForLookupTable, WaitingForSecrets, Waking, WorkerFenced, WorkerSettingsRejected, WorkersChanging,
      WorkersDisconnected, WorkersNotAuthorized, WorkersNotReady, WorkersNotReporting, WorkersStarting, WorkersWaitForTopic,
      WritesDelayed]
  options of status:
    in: "operator/cli/src/main/**/status/*.java"
    names: [--all-namespaces, --allow-untested, --timeout, --wait, -A]
  observations of the starter:
    in: "worker-image/spring-boot/src/main/**.java"
    names: [hamstring.process]
  variables of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [HAMSTRING_HTTP_PORT, HAMSTRING_LOG_FORMAT, HAMSTRING_LOG_LEVEL, HAMSTRING_POD_NAME]
  options of replay:
    in: "operator/cli/src/main/**/{replay,cluster}/*.java"
    names: [--action, --context, --id, --kubeconfig, --namespace, --offset, --partition, --print, --time, --timeout, --topic,
      --yes]
  options of dead-letters and state:
    in: "operator/cli/src/main/**/inspect/*.java"
    names: [--bootstrap-server, --command-config, --key, --output, --since, --table]
  annotations:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring.io/drop-records, hamstring.io/new-group, hamstring.io/pause-reconciliation, hamstring.io/restart,
      hamstring.io/stop-first, hamstring.io/trust-version]
  metrics of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring_cluster_poll, hamstring_fencing, hamstring_operator_build, hamstring_operator_crd_missing_fields,
      hamstring_operator_leading, hamstring_operator_unexpected_errors, hamstring_operator_unwatched_namespace,
      hamstring_pipeline_condition, hamstring_pipeline_problem, hamstring_pipeline_status_write_failing,
      hamstring_pipeline_unjudged, hamstring_stage_blocked_offsets, hamstring_stage_lag, hamstring_stage_lookup_table_bytes,
      hamstring_stage_lookup_table_feeder_behind, hamstring_stage_lookup_table_keyless_records,
      hamstring_stage_lookup_table_rows, hamstring_stage_membership_losses, hamstring_stage_state_nearly_full,
      hamstring_stage_state_usage_ratio, hamstring_stage_workers]
  options of run-local.sh:
    in: "**/RunOptions.java"
    names: [--alerts, --classpath, --clickhouse, --confirm-group, --input, --input-format, --kafka, --kill, --once, --output,
      --postgres, --records, --report, --seed, --timeout]
  options of new:
    in: "**/NewCommand.java"
    names: [--language, --name]
  options for the cluster:
    in: "**/ClusterOptions.java"
    names: [--context, --kubeconfig, --namespace]
  variables of the worker:
    in: "worker-image/*/src/main/**.{java,xml}"
    names: [HAMSTRING_CLIENT_RACK, HAMSTRING_CONFIG, HAMSTRING_DEAD_LETTERS, HAMSTRING_HTTP_PORT, HAMSTRING_LOG_FORMAT,
      HAMSTRING_LOG_LEVEL, HAMSTRING_POD_IP, HAMSTRING_POD_NAME, HAMSTRING_ROLE_TOKEN_FILE, HAMSTRING_ROLLOUT_DIR,
      HAMSTRING_SECRETS_DIR, HAMSTRING_SIDECAR_PORT, HAMSTRING_STATE_DIR, HAMSTRING_TEMPLATE, HAMSTRING_TERMINATION_LOG,
      KAFKA_PRODUCER_MESSAGE_TIMEOUT_MS, KAFKA_TRANSACTION_API_TIMEOUT_SECONDS, KAFKA_TRANSACTION_BATCH_SIZE,
      KAFKA_TRANSACTION_BATCH_TIMEOUT_MS]
  options of cluster-test.sh:
    in: "samples/cluster-test.sh"
    names: [--help, --input, --registry, --set]
  options of validate:
    in: "**/ValidateCommand.java"
    names: [--strict, --values]
  commands and options of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [--verbose, check, convert, try]
  options of the worker:
    in: "**/WorkerMain.java"
    names: [--config]
  options of drill.sh:
    in: "**/DrillOptions.java"
    names: [--fencing, --report, --seed]
