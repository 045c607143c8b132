# One alert for each problem condition. The operator has already waited before it reports the condition, so `for` is short.
# operator/docs/runbook.md has a section for each condition.
conditions:
  - {condition: KafkaUnreachable, severity: critical, for: 1m, summary: the operator or the workers cannot reach Kafka}
  - {condition: NotAuthorized, severity: critical, for: 1m, summary: the operator or the workers lack permissions in Kafka}
  - {condition: Misconfigured, severity: critical, for: 1m, summary: a Kafka client or broker rejects a setting}
  - {condition: TopicMissing, severity: critical, for: 1m, summary: a topic does not exist}
  - {condition: IdentityConflict, severity: critical, for: 1m, summary: "another pipeline or process uses the same names, groups, topics or member ids"}
  - {condition: DataLoss, severity: critical, for: 0m, summary: offsets or unread records were deleted}
  - {condition: SinkUnavailable, severity: warning, for: 1m, summary: ClickHouse does not accept the monitoring rows}
  - {condition: ProcessorUnavailable, severity: critical, for: 1m, summary: a stage or something that it needs does not work}
  - {condition: WorkersNotReady, severity: warning, for: 1m, summary: workers do not start or do not work}
  - {condition: StateDegraded, severity: warning, for: 1m, summary: "the state of a stage is too large, not stored, or lost"}
  - {condition: WritesDelayed, severity: warning, for: 5m, summary: a quota or missing replicas delay the writes of workers}
  - {condition: InputWithoutOutput, severity: critical, for: 1m, summary: records wait and nothing is committed}
  - {condition: RepeatedMembershipLoss, severity: warning, for: 1m, summary: workers lose their group membership repeatedly}
  - {condition: MaxPollExceeded, severity: warning, for: 1m, summary: a worker did not poll Kafka within maxPollInterval}
  - {condition: AbortsWhileLagGrows, severity: warning, for: 1m, summary: transactions are aborted while the lag grows}
  - {condition: PartitionStalled, severity: warning, for: 1m, summary: a partition is stalled while others continue}
  - {condition: GhostMember, severity: warning, for: 1m, summary: a consumer group has a member that is no live worker}
  - {condition: BlockedByTransaction, severity: critical, for: 1m, summary: an open transaction blocks consumers}
  - {condition: DeadLetterUnavailable, severity: critical, for: 1m, summary: the dead-letter topic is missing or rejects records}
  - {condition: RetentionRisk, severity: warning, for: 1m, summary: Kafka will soon delete offsets or unread records}
  - {condition: PoisonRecords, severity: warning, for: 1m, summary: records cannot be processed}
  - {condition: PoisonRecords, reasons: [PartitionBlocked], alert: PartitionBlocked, severity: critical, for: 1m, summary: a partition waits at a record that cannot be processed}
  - {condition: FallingBehind, standstill: NothingProcessed, severity: warning, for: 1m, summary: a stage has fallen behind and has not caught up yet}
  - {condition: RecordsRejected, severity: warning, for: 1m, summary: a stage drops many records as invalid}
  - {condition: SlowBatches, severity: warning, for: 1m, summary: batches take almost as long as maxPollInterval}

# While the alert of a cause fires, and for two more minutes, the alerts that it explains are silent for the same stage. A pair
# applies only if the cause is enabled and at least as severe. With `reasons`, only these reasons of the condition are a cause.
# A cause with `singlePartitions` does not explain the overload of other partitions: if an alert has a `standstill` reason, such a
# cause silences it only while it has that reason, and for two more minutes.
causes:
  KafkaUnreachable:
    reasons: [WorkersDisconnected, PartitionsUnavailable]
    explains: &stoppedWorkers [WorkersNotReady, InputWithoutOutput, PartitionStalled, AbortsWhileLagGrows, FallingBehind]
  NotAuthorized: {reasons: [WorkersNotAuthorized], explains: *stoppedWorkers}
  Misconfigured: {reasons: [WorkerSettingsRejected, ListenerExpectsTls, NotAKafkaListener], explains: *stoppedWorkers}
  TopicMissing: {explains: *stoppedWorkers}
  IdentityConflict: {reasons: [InstanceFenced], explains: *stoppedWorkers}
  ProcessorUnavailable: {explains: *stoppedWorkers}
  SinkUnavailable: {explains: *stoppedWorkers}
  DeadLetterUnavailable:
    singlePartitions: true
    explains: &waitingRecords [InputWithoutOutput, PartitionStalled, AbortsWhileLagGrows, FallingBehind]
  BlockedByTransaction: {reasons: [OffsetsNotStable, TransactionMarkerMissing], singlePartitions: true, explains: *waitingRecords}
  StateDegraded:
    reasons: [StateMismatch, UnprovenState, StateMemoryFull, SlowRestore, WaitingForChangelog]
    singlePartitions: true
    explains: *waitingRecords
  WritesDelayed: {explains: *waitingRecords}
  PartitionBlocked:
    singlePartitions: true
    explains: [PoisonRecords, InputWithoutOutput, PartitionStalled, AbortsWhileLagGrows, FallingBehind]
  RepeatedMembershipLoss: {explains: [WorkersNotReady, AbortsWhileLagGrows]}
  WorkersNotReady: {reasons: [PodsNotReady], explains: [PartitionStalled, FallingBehind]}
  GhostMember: {explains: [PartitionStalled, FallingBehind]}
  InputWithoutOutput: {explains: [PartitionStalled, FallingBehind]}
  PartitionStalled: {singlePartitions: true, explains: [FallingBehind]}
  AbortsWhileLagGrows: {explains: [FallingBehind]}
