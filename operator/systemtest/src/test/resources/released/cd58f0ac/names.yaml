# Names that commit cd58f0ac released. Never remove one. If their code moves, change the pattern after "in".
alerts: [HamstringAbortsWhileLagGrows, HamstringBlockedByTransaction, HamstringDataLoss, HamstringDeadLetterUnavailable,
  HamstringGhostMember, HamstringIdentityConflict, HamstringInputWithoutOutput, HamstringKafkaUnreachable,
  HamstringMaxPollExceeded, HamstringMisconfigured, HamstringNotAuthorized, HamstringNotReady,
  HamstringOperatorCannotWatch, HamstringOperatorCrdOutdated, HamstringOperatorDown, HamstringOperatorMemory,
  HamstringOperatorQueueStuck, HamstringOperatorReconcileFails, HamstringPartitionStalled, HamstringPoisonRecords,
  HamstringProcessorUnavailable, HamstringReadyUnknown, HamstringRecordsRejected, HamstringRepeatedMembershipLoss,
  HamstringSinkUnavailable, HamstringSlowBatches, HamstringSpecInvalid, HamstringTopicMissing, HamstringWorkersNotReady]
scripts: [samples/cluster-test.sh, samples/drill.sh, samples/run-local.sh, worker-image/bench/run.sh,
  worker-image/image/startup.sh, worker-image/worker/detection.sh, worker-image/worker/scenarios.sh,
  worker-image/worker/sidecar-round-trip.sh, worker-image/worker/sink-throughput.sh, worker-image/worker/throughput.sh]
definitions:
  condition types and reasons:
    in: "operator/src/main/**.{java,xml}"
    names: [AbortsWhileLagGrows, AllStagesReady, AllWorkersReady, ApplyFailed, Authorized, BatchesInTime,
      BatchesNearMaxPollInterval, BatchesPostponed, BlockedByTransaction, BrokersIncompatible, ChangeReverted,
      ClickHouseMisconfigured, ClickHouseNotAuthorized, ClickHouseOverloaded, ClickHouseUnreachable, ClientSettingsRejected,
      CrdOutdated, DataLoss, DeadLetterTopicAvailable, DeadLetterTopicUnavailable, DeadLetterUnavailable, DeadWorkerInGroup,
      Draining, FencingNotAuthorized, ForeignMember, GhostMember, GroupUnknown, Healthy, IdentityConflict, InputCommitted,
      InputWithoutOutput, InstanceFenced, InvalidRecords, KafkaNotReachable, KafkaReachable, KafkaUnreachable,
      LagGrowsWithAborts, LagPartlyUnknown, LagUnknown, LimitsChanged, LoadDecreased, LoadFits, LoadIncreased,
      MaxPollExceeded, Measuring, MemberListedTwice, MembershipsLost, MembershipsStable, Misconfigured, NoBlockingTransaction,
      NoDataLoss, NoGhostMember, NoIdentityConflict, NoPartitionStalled, NoPoisonRecords, NoRecentInformation, NoSymptoms,
      NoWorkers, NotAuthorized, NotObserved, NotObservedYet, NotStalled, NothingCommitted, OffsetsLost, OffsetsNotStable,
      OperatorDisconnected, OperatorNotAuthorized, PartitionBlocked, PartitionNotProcessed, PartitionStalled, PartitionsAdded,
      PartitionsNotRemoved, PartitionsRejected, Paused, PodsNotReady, PoisonRecords, PollTooLate, PollsInTime,
      ProcessorAvailable, ProcessorUnavailable, Progressing, Ready, RecordsRejected, RecordsSkipped, RecordsValid,
      RepeatedMembershipLoss, RolloutHalted, RolloutInProgress, ScaleDownDelayed, ScaledToZero, SettingsAccepted, Settled,
      SinkAvailable, SinkUnavailable, SlowBatches, SpecInvalid, SpecValid, SpecValidWithWarnings, Stalled, StatusRejected,
      Suspended, TopicDoesNotExist, TopicMissing, TopicRejected, TopicsExist, TransactionMarkerMissing, TransactionOpen,
      TransactionsCommitted, UsedByAnotherPipeline, WorkerFenced, WorkerSettingsRejected, WorkersChanging,
      WorkersDisconnected, WorkersNotAuthorized, WorkersNotReady, WorkersNotReporting, WorkersWaitForTopic]
  metrics of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring_cluster_poll, hamstring_fencing, hamstring_operator_crd_missing_fields,
      hamstring_operator_unwatched_namespace, hamstring_pipeline_condition, hamstring_stage_blocked_offsets,
      hamstring_stage_lag, hamstring_stage_workers]
  annotations:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring.io/applied, hamstring.io/config-hash, hamstring.io/drop-records, hamstring.io/pause-reconciliation,
      hamstring.io/pipeline, hamstring.io/replicas-before-none, hamstring.io/restart, hamstring.io/restarted-for,
      hamstring.io/secrets-hash, hamstring.io/template, hamstring.io/topics-between-stages]
  variables of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [HAMSTRING_HTTP_ADDRESS, HAMSTRING_HTTP_PORT, HAMSTRING_LEADER_ELECTION, HAMSTRING_LOG_FORMAT, HAMSTRING_LOG_LEVEL,
      HAMSTRING_POD_NAME, HAMSTRING_POD_NAMESPACE, HAMSTRING_POLL_INTERVAL, HAMSTRING_STATUS_PAGE_PORT,
      HAMSTRING_WATCH_NAMESPACES, HAMSTRING_WEBHOOK, HAMSTRING_WEBHOOK_CONFIGURATION, HAMSTRING_WEBHOOK_PORT,
      HAMSTRING_WEBHOOK_SECRET, HAMSTRING_WEBHOOK_SERVICE, HAMSTRING_WORKER_IMAGE, HAMSTRING_WORKER_IMAGE_PULL_POLICY,
      HAMSTRING_WORKER_IMAGE_PULL_SECRETS]
  variables of the worker:
    in: "worker-image/*/src/main/**.{java,xml}"
    names: [HAMSTRING_CLIENT_RACK, HAMSTRING_CONFIG, HAMSTRING_HTTP_PORT, HAMSTRING_LOG_FORMAT, HAMSTRING_LOG_LEVEL,
      HAMSTRING_POD_IP, HAMSTRING_POD_NAME, HAMSTRING_POD_NAMESPACE, HAMSTRING_ROLE_TOKEN_FILE, HAMSTRING_SECRETS_DIR,
      HAMSTRING_SIDECAR_PORT, HAMSTRING_STATE_DIR, HAMSTRING_TERMINATION_LOG, KAFKA_PRODUCER_MESSAGE_TIMEOUT_MS,
      KAFKA_TRANSACTION_API_TIMEOUT_SECONDS, KAFKA_TRANSACTION_BATCH_SIZE, KAFKA_TRANSACTION_BATCH_TIMEOUT_MS]
  commands and options of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [--verbose, check, convert, try]
  options of cluster-test.sh:
    in: "samples/cluster-test.sh"
    names: [--bootstrap, --build, --help, --patience, --registry, --set, --skip]
  options of the worker:
    in: "**/WorkerMain.java"
    names: [--config]
  options of run-local.sh:
    in: "**/RunOptions.java"
    names: [--alerts, --classpath, --clickhouse, --input, --kill, --once, --records, --report, --seed, --timeout]
  options of drill.sh:
    in: "**/DrillOptions.java"
    names: [--fencing, --kubelet-delay, --mode, --protocol, --rate, --report, --return-after, --runs, --seed, --standby,
      --takeover-bound]
  options of the benchmark:
    in: "**/BenchmarkMain.java"
    names: [--only, --report, --rounds, --seconds, --size, --smoke]
  options of scenarios.sh:
    in: "**/ScenariosMain.java"
    names: [--all, --kafka, --logs, --minutes, --only, --results, --resume, --sample, --seed]
  options of throughput.sh:
    in: "**/ThroughputMain.java"
    names: [--batch-timeout, --lines, --logs, --only, --rate, --runs, --seconds, --warm-up]
  options of sink-throughput.sh:
    in: "**/SinkThroughputMain.java"
    names: [--batch-size, --heap, --kafka-batch-size, --rows, --runs]
  options of startup.sh:
    in: "**/{StartupMain.java,startup.sh}"
    names: [--bound, --idle, --rounds]
