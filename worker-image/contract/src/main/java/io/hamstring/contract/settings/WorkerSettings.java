package io.hamstring.contract.settings;

import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.StageType;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All settings of a worker, from {@code config.yaml} and environment variables.
 *
 * @param monitoringTopicPrefix prefix of HAMSTRING's monitoring topics; null if the worker does not
 *     write to them
 */
public record WorkerSettings(
    String namespace,
    String pipeline,
    Stage stage,
    Kafka kafka,
    Timeouts timeouts,
    BatchSettings batch,
    BatchLimits environmentBatchLimits,
    Audit audit,
    String monitoringTopicPrefix) {

  private static final String GLOBAL = "global";

  public boolean monitoringRows() {
    return monitoringTopicPrefix != null;
  }

  /**
   * @param sizeFrom the level that set the size, such as {@code topics.pipeline-x}
   */
  public record EffectiveBatchLimits(
      int size, String sizeFrom, Duration timeout, String timeoutFrom) {

    /** The API server fills in the global size, so its default value counts as not set. */
    public boolean hasDefaultSize() {
      return sizeFrom.equals(GLOBAL) && size == BatchSettings.DEFAULT_LIMITS.size();
    }
  }

  private record Limit<T>(T value, String level) {}

  /**
   * Finds the batch size and timeout, each by itself. Levels from highest to lowest: the stage's
   * own limits, environment variables, the input topic, the stage name, HAMSTRING's module name,
   * the stage type, the global values. With several input topics, the smallest values apply.
   *
   * @param own limits of the stage itself, for collector and sink; usually {@link BatchLimits#NONE}
   */
  public EffectiveBatchLimits effectiveBatchLimits(BatchLimits own) {
    var size = limit(own, BatchLimits::size);
    var timeout = limit(own, BatchLimits::timeout);
    return new EffectiveBatchLimits(size.value, size.level, timeout.value, timeout.level);
  }

  private <T extends Comparable<T>> Limit<T> limit(
      BatchLimits own, Function<BatchLimits, T> field) {
    var ofStage =
        Stream.of(stage.name, stage.type.fullName(), stage.type.id())
            .flatMap(key -> limit(batch.stages().get(key), field, "stages." + key).stream())
            .findFirst()
            .orElseGet(() -> new Limit<>(field.apply(batch.global()), GLOBAL));
    return limit(own, field, "config")
        .or(() -> limit(environmentBatchLimits, field, "environment"))
        .or(
            () ->
                stage.inputs.stream()
                    .map(topic -> limit(batch.topics().get(topic), field, "topics." + topic))
                    .map(ofTopic -> ofTopic.orElse(ofStage))
                    .min(Comparator.comparing(Limit::value)))
        .orElse(ofStage);
  }

  private static <T> Optional<Limit<T>> limit(
      BatchLimits limits, Function<BatchLimits, T> field, String level) {
    return Optional.ofNullable(limits).map(field).map(value -> new Limit<>(value, level));
  }

  /**
   * How many batches a transaction can contain. As in HAMSTRING, {@code
   * KAFKA_TRANSACTION_BATCH_SIZE} means one batch per transaction, so it turns group commit off.
   */
  public GroupCommit effectiveGroupCommit() {
    return environmentBatchLimits.size() == null ? batch.groupCommit() : GroupCommit.OFF;
  }

  public WorkerSettings withStandbyStart(boolean asStandby) {
    return with(stage.with(stage.inputs, stage.group, asStandby, stage.newGroupCheck), kafka);
  }

  public WorkerSettings with(Stage otherStage) {
    return with(otherStage, kafka);
  }

  public WorkerSettings withInputs(List<String> topics) {
    return with(stage.with(topics, stage.group, stage.startsAsStandby, stage.newGroupCheck), kafka);
  }

  /** Reads only new records, in another group. */
  public WorkerSettings forWarmUp(String group) {
    var latest =
        new Kafka(
            kafka.bootstrapServers,
            kafka.groupProtocol,
            OffsetReset.LATEST,
            kafka.security,
            kafka.consumerConfig,
            kafka.producerConfig);
    return with(stage.with(stage.inputs, group, false, stage.newGroupCheck), latest);
  }

  private WorkerSettings with(Stage otherStage, Kafka otherKafka) {
    return new WorkerSettings(
        namespace,
        pipeline,
        otherStage,
        otherKafka,
        timeouts,
        batch,
        environmentBatchLimits,
        audit,
        monitoringTopicPrefix);
  }

  /**
   * @param inputs topics to read, at least one
   * @param outputs topics to write, with their readers
   * @param className class of a custom processor, or null for the built-in one
   * @param concurrency number of batches, of different partitions, that can run at the same time
   * @param config settings for this stage type, as the user wrote them
   * @param startsAsStandby whether the worker waits for a role before it joins its group, because
   *     the stage has standbys
   * @param recordLimits how many records the worker processes at the same time and per second
   * @param oldestFirst whether the worker reads a backlog in the order of the records' timestamps
   * @param onStateMismatch what to do if a changelog does not match its offset; null to wait. Only
   *     the library sets it
   * @param statePerInput whether a stateful custom stage is allowed to read several topics, each of
   *     which has its own state
   * @param formats which keys and values are in the format of a schema registry
   * @param newGroupCheck null if the worker starts without that check
   */
  public record Stage(
      String name,
      StageType type,
      String topicName,
      String group,
      List<String> inputs,
      List<Output> outputs,
      String className,
      int concurrency,
      OnPoison onPoison,
      Map<String, Object> config,
      boolean startsAsStandby,
      RecordLimits recordLimits,
      boolean oldestFirst,
      StateDecision onStateMismatch,
      StateMemory stateMemory,
      boolean statePerInput,
      FormatSettings formats,
      List<LookupTableSettings> lookupTables,
      NewGroupCheck newGroupCheck) {

    /** A stage that processes the records of a partition in order, as fast as it can. */
    public Stage(
        String name,
        StageType type,
        String topicName,
        String group,
        List<String> inputs,
        List<Output> outputs,
        String className,
        int concurrency,
        OnPoison onPoison,
        Map<String, Object> config,
        boolean startsAsStandby) {
      this(
          name,
          type,
          topicName,
          group,
          inputs,
          outputs,
          className,
          concurrency,
          onPoison,
          config,
          startsAsStandby,
          RecordLimits.NONE,
          false,
          null,
          StateMemory.DEFAULT,
          false,
          FormatSettings.NONE,
          List.of(),
          null);
    }

    public Stage {
      inputs = List.copyOf(inputs);
      outputs = List.copyOf(outputs);
      config = Map.copyOf(config);
      lookupTables = List.copyOf(lookupTables);
    }

    private Stage with(
        List<String> otherInputs, String otherGroup, boolean asStandby, NewGroupCheck check) {
      return new Stage(
          name,
          type,
          topicName,
          otherGroup,
          otherInputs,
          outputs,
          className,
          concurrency,
          onPoison,
          config,
          asStandby,
          recordLimits,
          oldestFirst,
          onStateMismatch,
          stateMemory,
          statePerInput,
          formats,
          lookupTables,
          check);
    }

    /** Returns a copy with this check, or without one for null. */
    public Stage withNewGroupCheck(NewGroupCheck check) {
      return with(inputs, group, startsAsStandby, check);
    }

    public Stage withRecordLimits(RecordLimits limits) {
      return with(limits, oldestFirst, stateMemory, statePerInput, formats, lookupTables);
    }

    public Stage withOldestFirst(boolean readsOldestFirst) {
      return with(
          recordLimits, readsOldestFirst, stateMemory, statePerInput, formats, lookupTables);
    }

    public Stage withStateMemory(StateMemory other) {
      return with(recordLimits, oldestFirst, other, statePerInput, formats, lookupTables);
    }

    public Stage withStatePerInput(boolean isIntended) {
      return with(recordLimits, oldestFirst, stateMemory, isIntended, formats, lookupTables);
    }

    public Stage withFormats(FormatSettings others) {
      return with(recordLimits, oldestFirst, stateMemory, statePerInput, others, lookupTables);
    }

    public Stage withLookupTables(List<LookupTableSettings> tables) {
      return with(recordLimits, oldestFirst, stateMemory, statePerInput, formats, tables);
    }

    private Stage with(
        RecordLimits limits,
        boolean readsOldestFirst,
        StateMemory otherStateMemory,
        boolean hasStatePerInput,
        FormatSettings otherFormats,
        List<LookupTableSettings> otherTables) {
      return new Stage(
          name,
          type,
          topicName,
          group,
          inputs,
          outputs,
          className,
          concurrency,
          onPoison,
          config,
          startsAsStandby,
          limits,
          readsOldestFirst,
          onStateMismatch,
          otherStateMemory,
          hasStatePerInput,
          otherFormats,
          otherTables,
          newGroupCheck);
    }

    /** The most calls of the processor that can run at the same time. */
    public int maxCalls() {
      return recordLimits.isParallel() ? recordLimits.parallelRecords() : concurrency;
    }

    /** A class or a sidecar replaces the built-in code of every type except {@code sql}. */
    public ProcessorKind processorKind() {
      if (type == StageType.SQL) {
        return ProcessorKind.SQL;
      }
      if (className != null) {
        return ProcessorKind.JAVA;
      }
      if (config.containsKey(SidecarSettings.KEY)) {
        return ProcessorKind.SIDECAR;
      }
      return type == StageType.MONITORING
          ? ProcessorKind.CLICKHOUSE_SINK
          : ProcessorKind.OTHER_BUILT_IN;
    }

    /** Whether the stage runs the user's code instead of a built-in processor. */
    public boolean isCustom() {
      return type == StageType.CUSTOM
          || processorKind() == ProcessorKind.JAVA
          || processorKind() == ProcessorKind.SIDECAR;
    }

    public List<String> outputTopics(Predicate<StageType> reader) {
      return outputs.stream()
          .filter(output -> reader.test(output.to()))
          .map(Output::topic)
          .distinct()
          .toList();
    }
  }

  /**
   * Makes a worker of a {@code sql} stage wait if its group has neither offsets nor rows in the
   * offset table, and another group has already applied records that it would read. The operator
   * omits the check once the user has confirmed the group.
   *
   * @param excusedGroups the groups whose rows do not make the worker wait
   */
  public record NewGroupCheck(List<String> excusedGroups) {

    /** Sorts the groups, so that equal settings give an equal file. */
    public NewGroupCheck {
      excusedGroups = excusedGroups.stream().distinct().sorted().toList();
    }
  }

  /**
   * Limits of one worker, for a stage that calls a service.
   *
   * @param parallelRecords how many records it processes at the same time, also of one partition; 0
   *     if it processes each partition in order
   * @param maxRecordsPerSecond how many records it passes to the stage per second, including
   *     repeated attempts; 0 for no limit
   */
  public record RecordLimits(int parallelRecords, int maxRecordsPerSecond) {

    public static final RecordLimits NONE = new RecordLimits(0, 0);

    /** Each record that is being processed occupies a thread. */
    public static final int MAX_PARALLEL_RECORDS = 1024;

    public boolean isParallel() {
      return parallelRecords > 0;
    }
  }

  /**
   * @param to type of the stage that reads it; CUSTOM for a reader outside the pipeline
   */
  public record Output(String topic, StageType to) {}

  /**
   * @param maxAttempts number of attempts, at least 1
   * @param deadLetterTopic topic for such records, or null
   * @param then what happens without a dead-letter topic
   * @param rejectDataErrors whether a parse error, a null pointer or the like rejects its record
   * @param maxConsecutive how many records in a row a partition may give up; 0 for the default
   */
  public record OnPoison(
      int maxAttempts,
      String deadLetterTopic,
      Then then,
      Retry retry,
      boolean rejectDataErrors,
      int maxConsecutive) {

    public static final OnPoison DEFAULT = new OnPoison(3, null, Then.STOP);

    public OnPoison(int maxAttempts, String deadLetterTopic, Then then) {
      this(maxAttempts, deadLetterTopic, then, Retry.DEFAULT, false, 0);
    }

    public OnPoison withDeadLetterTopic(String topic) {
      return new OnPoison(maxAttempts, topic, then, retry, rejectDataErrors, maxConsecutive);
    }

    public OnPoison withRetries(int attempts, Retry times) {
      return new OnPoison(attempts, deadLetterTopic, then, times, rejectDataErrors, maxConsecutive);
    }

    public OnPoison rejectingDataErrors() {
      return new OnPoison(maxAttempts, deadLetterTopic, then, retry, true, maxConsecutive);
    }

    public OnPoison withMaxConsecutive(int records) {
      return new OnPoison(maxAttempts, deadLetterTopic, then, retry, rejectDataErrors, records);
    }

    /**
     * When a record that failed is tried again.
     *
     * @param delay after the first failure; it doubles up to {@code maxDelay}
     * @param outageTolerance how long a record is tried while no other record succeeds
     */
    public record Retry(Duration delay, Duration maxDelay, Duration outageTolerance) {

      public static final Retry DEFAULT =
          new Retry(Duration.ofMillis(100), Duration.ofSeconds(5), Duration.ofMinutes(2));
    }

    public enum Then {
      /** Its partition is blocked and reported until a person decides. */
      STOP,
      SKIP
    }
  }

  /**
   * @param offsetReset where a group without committed offsets starts
   */
  public record Kafka(
      String bootstrapServers,
      GroupProtocol groupProtocol,
      OffsetReset offsetReset,
      KafkaSecurity security,
      Map<String, String> consumerConfig,
      Map<String, String> producerConfig) {

    public Kafka {
      consumerConfig = Map.copyOf(consumerConfig);
      producerConfig = Map.copyOf(producerConfig);
    }
  }

  public enum GroupProtocol {
    /** KIP-848; for brokers 4.0 and newer. */
    CONSUMER,
    /** The classic protocol; for brokers 3.7 and newer. */
    CLASSIC;

    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public enum OffsetReset {
    EARLIEST,
    LATEST,
    /** The worker reports the missing offset and waits. */
    NONE
  }

  /**
   * @param maxPollInterval a batch that takes longer is cancelled
   * @param session session timeout, for the classic protocol only
   * @param transaction the brokers abort a transaction after this time
   * @param transactionApi limit for each transactional call
   * @param message limit for the delivery of a record
   * @param commitRetry how long the monitoring sink retries a commit after transient errors
   * @param shutdown how long running batches may take after SIGTERM
   */
  public record Timeouts(
      Duration maxPollInterval,
      Duration session,
      Duration transaction,
      Duration transactionApi,
      Duration message,
      Duration commitRetry,
      Duration shutdown) {

    public static final Timeouts DEFAULT =
        new Timeouts(
            Duration.ofMinutes(5),
            Duration.ofSeconds(45),
            Duration.ofSeconds(30),
            Duration.ofSeconds(15),
            Duration.ofSeconds(20),
            Duration.ofSeconds(30),
            Duration.ofSeconds(30));
  }

  /**
   * Additional data for an audit of the whole pipeline; off by default.
   *
   * @param recordIds whether output records have a header with the IDs of their source records
   * @param topic topic for input records without output, or null
   */
  public record Audit(boolean recordIds, String topic) {

    public static final Audit OFF = new Audit(false, null);
  }
}
