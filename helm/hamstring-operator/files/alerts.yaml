# One alert per problem condition. The operator already delays each condition, so the `for` durations are short.
# operator/docs/runbook.md has a section for each condition.
conditions:
  - {condition: KafkaUnreachable, severity: critical, for: 1m, summary: the operator or the workers cannot reach Kafka}
  - {condition: NotAuthorized, severity: critical, for: 1m, summary: the operator or the workers lack required Kafka permissions}
  - {condition: Misconfigured, severity: critical, for: 1m, summary: a Kafka client or broker rejected the configuration}
  - {condition: TopicMissing, severity: critical, for: 1m, summary: a topic does not exist}
  - {condition: IdentityConflict, severity: critical, for: 1m, summary: "another pipeline or process is using the same names, groups, topics or member IDs"}
  - {condition: DataLoss, severity: critical, for: 0m, summary: committed offsets or unconsumed records were deleted}
  - {condition: SinkUnavailable, severity: warning, for: 1m, summary: monitoring data cannot be written to ClickHouse}
  - {condition: ProcessorUnavailable, severity: critical, for: 1m, summary: a stage's processor or one of its dependencies is unavailable}
  - {condition: WorkersNotReady, severity: warning, for: 1m, summary: workers are failing to start or are unhealthy}
  - {condition: StateDegraded, severity: warning, for: 1m, summary: "a stage's state is too large, cannot be persisted, or was lost"}
  - {condition: WritesDelayed, severity: warning, for: 5m, summary: writes are delayed by a quota or missing replicas}
  - {condition: InputWithoutOutput, severity: critical, for: 1m, summary: records are pending but no transactions are being committed}
  - {condition: RepeatedMembershipLoss, severity: warning, for: 1m, summary: workers are repeatedly losing their consumer group membership}
  - {condition: MaxPollExceeded, severity: warning, for: 1m, summary: a worker did not poll Kafka within maxPollInterval}
  - {condition: AbortsWhileLagGrows, severity: warning, for: 1m, summary: transactions are being aborted while consumer lag is growing}
  - {condition: PartitionStalled, severity: warning, for: 1m, summary: a partition is stalled while other partitions are making progress}
  - {condition: GhostMember, severity: warning, for: 1m, summary: a consumer group contains a member that is not a running worker}
  - {condition: BlockedByTransaction, severity: critical, for: 1m, summary: an open transaction is blocking consumers}
  - {condition: DeadLetterUnavailable, severity: critical, for: 1m, summary: the dead-letter topic is missing or is rejecting records}
  - {condition: EventTimeStalled, severity: warning, for: 1m, summary: a partition is holding back the event time of a sort stage}
  - {condition: RetentionRisk, severity: warning, for: 1m, summary: committed offsets or unconsumed records are approaching the retention limit}
  - {condition: PoisonRecords, severity: warning, for: 1m, summary: records cannot be processed}
  - {condition: PoisonRecords, reasons: [PartitionBlocked], alert: PartitionBlocked, severity: critical, for: 1m, summary: a partition is blocked by a record or timer that cannot be processed}
  - {condition: LateRecords, severity: warning, for: 1m, summary: records reached a sort stage later than its lateness allows}
  - {condition: FallingBehind, standstill: NothingProcessed, severity: warning, for: 1m, summary: a stage has fallen behind and has not caught up yet}
  - {condition: RecordsRejected, severity: warning, for: 1m, summary: a stage is rejecting a high proportion of records as invalid}
  - {condition: SlowBatches, severity: warning, for: 1m, summary: batch processing time is approaching maxPollInterval}

# While a root-cause alert is firing, and for two minutes afterwards, the alerts under `explains` are suppressed for the same
# stage. Suppression applies only if the root-cause alert is enabled and at least as severe. `reasons` restricts the cause to
# the listed condition reasons. A `singlePartitions` cause does not explain overload on other partitions, so it suppresses an
# alert that defines a `standstill` reason only while that reason is active, and for two minutes afterwards.
# `explainsWithAnyReason` ignores `reasons`, and requires that `feeders.otherCauses` lists the cause.
causes:
  KafkaUnreachable:
    reasons: [WorkersDisconnected, PartitionsUnavailable, LookupTableUnavailable]
    explains: &stoppedWorkers [WorkersNotReady, InputWithoutOutput, PartitionStalled, AbortsWhileLagGrows, FallingBehind, EventTimeStalled]
  NotAuthorized: {reasons: [WorkersNotAuthorized, LookupTableNotAuthorized], explains: *stoppedWorkers}
  Misconfigured: {reasons: [WorkerSettingsRejected, ListenerExpectsTls, NotAKafkaListener], explains: *stoppedWorkers}
  TopicMissing: {explains: *stoppedWorkers}
  IdentityConflict: {reasons: [InstanceFenced], explains: *stoppedWorkers}
  ProcessorUnavailable: {explains: *stoppedWorkers}
  SinkUnavailable: {explains: *stoppedWorkers}
  DeadLetterUnavailable:
    singlePartitions: true
    explains: &waitingRecords [InputWithoutOutput, PartitionStalled, AbortsWhileLagGrows, FallingBehind, EventTimeStalled]
  BlockedByTransaction:
    reasons: [OffsetsNotStable, TransactionMarkerMissing, LookupTableBlocked]
    singlePartitions: true
    explains: *waitingRecords
    explainsWithAnyReason: [EventTimeStalled]
  StateDegraded:
    reasons: [StateMismatch, StatePartitionsAdded, UnprovenState, StateMemoryFull, SlowRestore, WaitingForChangelog, LookupTableLoading, LookupTableFeederBehind, LookupTableEmpty, LookupTableIncomplete]
    singlePartitions: true
    explains: *waitingRecords
  WritesDelayed: {explains: *waitingRecords}
  PartitionBlocked:
    singlePartitions: true
    explains: [PoisonRecords, InputWithoutOutput, PartitionStalled, AbortsWhileLagGrows, FallingBehind, EventTimeStalled]
  RepeatedMembershipLoss: {explains: [WorkersNotReady, AbortsWhileLagGrows]}
  WorkersNotReady: {reasons: [PodsNotReady], explains: [PartitionStalled, FallingBehind, EventTimeStalled]}
  GhostMember: {explains: [PartitionStalled, FallingBehind, EventTimeStalled]}
  InputWithoutOutput: {explains: [PartitionStalled, FallingBehind, EventTimeStalled]}
  PartitionStalled: {singlePartitions: true, explains: [FallingBehind, EventTimeStalled]}
  AbortsWhileLagGrows: {explains: [FallingBehind, EventTimeStalled]}
  FallingBehind: {reasons: [ScaledToZeroExternally], explains: [EventTimeStalled]}

# While a stage has `LookupTableFeederBehind`, a root-cause alert of a stage that it waits for suppresses the waiting stage's
# alerts under `explains` in the same way. In a feeder, the alerts under `otherCauses` are root causes too, with any reason.
feeders:
  otherCauses: [BlockedByTransaction, FallingBehind]
  explains: [StateDegraded, InputWithoutOutput, PartitionStalled, AbortsWhileLagGrows, FallingBehind, EventTimeStalled]
