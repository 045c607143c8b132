package io.hamstring.contract.settings;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Kafka;
import io.hamstring.contract.settings.WorkerSettings.NewGroupCheck;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Converts {@link WorkerSettings} to the content of {@code config.yaml} and back. The operator
 * writes the file and the worker reads it, so both use this class. The keys under {@code
 * environment} are those of HAMSTRING; {@code pipeline.stage} contains the settings of the worker's
 * stage.
 */
public final class WorkerConfigFormat {

  private static final String SIDECAR = "sidecar";
  private static final String SCHEMA_REGISTRY = "schema_registry";
  private static final String LOOKUP_TABLES = "lookup_tables";
  private static final String NEW_GROUP_CHECK = "new_group_check";
  private static final String EXCUSED_GROUPS = "excused_groups";
  private static final Duration MILLI = Duration.ofMillis(1);

  private WorkerConfigFormat() {}

  /**
   * Returns the content of the file as nested maps. The keys have a fixed order, so that equal
   * settings give equal text.
   */
  public static Map<String, Object> toDocument(WorkerSettings settings) {
    var kafka = settings.kafka();
    var timeouts = settings.timeouts();
    var security = kafka.security().toDocument();
    var stage = settings.stage();
    var prefix = settings.monitoringTopicPrefix();
    var environment =
        ordered(
            "kafka_bootstrap_servers", kafka.bootstrapServers(),
            "kafka_security", security.isEmpty() ? null : security,
            "kafka_consumer",
                ordered(
                    "group_protocol", kafka.groupProtocol().id(),
                    "auto_offset_reset", lower(kafka.offsetReset()),
                    "max_poll_interval_ms", timeouts.maxPollInterval().toMillis(),
                    "session_timeout_ms", timeouts.session().toMillis(),
                    "commit_retry_timeout_seconds", seconds(timeouts.commitRetry()),
                    "config", new TreeMap<>(kafka.consumerConfig())),
            "kafka_producer",
                ordered(
                    "transaction_timeout_ms", timeouts.transaction().toMillis(),
                    "transaction_api_timeout_seconds", seconds(timeouts.transactionApi()),
                    "message_timeout_ms", timeouts.message().toMillis(),
                    "config", new TreeMap<>(kafka.producerConfig())),
            "kafka_transaction_batch", batch(settings.batch()));
    var stageMap =
        ordered(
            "name",
            stage.name(),
            "type",
            typeName(stage.type(), stage.formats(), stage.lookupTables()),
            "topic_name",
            stage.topicName(),
            "group",
            stage.group(),
            "inputs",
            stage.inputs(),
            "outputs",
            stage.outputs().stream()
                .map(output -> ordered("topic", output.topic(), "to", output.to().id()))
                .toList(),
            "class_name",
            stage.className(),
            "concurrency",
            stage.concurrency(),
            "parallel_records",
            unlessZero(stage.recordLimits().parallelRecords()),
            "max_records_per_second",
            unlessZero(stage.recordLimits().maxRecordsPerSecond()),
            "oldest_first",
            stage.oldestFirst() ? true : null,
            "state_memory_percent",
            stage.stateMemory().isRaised() ? stage.stateMemory().percent() : null,
            "state_per_input",
            stage.statePerInput() ? true : null,
            SCHEMA_REGISTRY,
            stage.formats().usesRegistry() ? stage.formats().toDocument() : null,
            LOOKUP_TABLES,
            stage.lookupTables().isEmpty()
                ? null
                : stage.lookupTables().stream()
                    .map(
                        table ->
                            ordered(
                                "name",
                                table.name(),
                                "topic",
                                table.topic(),
                                "optional",
                                table.optional() ? true : null,
                                "depends_on_reader",
                                table.dependsOnReader() ? true : null))
                    .toList(),
            NEW_GROUP_CHECK,
            stage.newGroupCheck() == null
                ? null
                : ordered(EXCUSED_GROUPS, stage.newGroupCheck().excusedGroups()),
            "on_poison",
            ordered(
                "max_attempts",
                stage.onPoison().maxAttempts(),
                "dead_letter_topic",
                stage.onPoison().deadLetterTopic(),
                "then",
                lower(stage.onPoison().then()),
                "retry",
                retry(stage.onPoison().retry()),
                "reject_data_errors",
                stage.onPoison().rejectDataErrors() ? true : null,
                "max_consecutive",
                stage.onPoison().maxConsecutive() == 0 ? null : stage.onPoison().maxConsecutive()),
            "config",
            sorted(stage.config()),
            "starts_warm",
            stage.startsAsStandby() ? true : null);
    var pipeline =
        ordered(
            "namespace", settings.namespace(),
            "name", settings.pipeline(),
            "shutdown", DurationFormat.format(timeouts.shutdown()),
            "audit",
                ordered(
                    "record_ids", settings.audit().recordIds(), "topic", settings.audit().topic()),
            "monitoring",
                prefix == null
                    ? null
                    : ordered("rows", true, "topic_prefix", prefix.isEmpty() ? null : prefix),
            "stage", stageMap);
    return ordered("environment", environment, "pipeline", pipeline);
  }

  /**
   * Parses the content of the file and applies the environment variables of {@link
   * WorkerPodConstants}.
   *
   * @throws InvalidSettingsException with all problems
   */
  public static WorkerSettings parse(Map<?, ?> document, Map<String, String> variables) {
    var problems = new ArrayList<String>();
    var root = ConfigSection.at("", document, problems);
    var overrides = ConfigSection.at("", variables, problems);
    var environment = root.section("environment");
    var pipeline = root.section("pipeline");
    var settings =
        new WorkerSettings(
            pipeline.requiredText("namespace"),
            pipeline.requiredText("name"),
            stage(pipeline.section("stage"), overrides),
            kafka(environment, overrides),
            timeouts(environment, pipeline, overrides),
            batchSettings(environment.section("kafka_transaction_batch")),
            new BatchLimits(
                integer(
                    overrides.number(WorkerPodConstants.BATCH_SIZE, null, 1, Integer.MAX_VALUE)),
                overrides.amount(WorkerPodConstants.BATCH_TIMEOUT_MS, MILLI, null, 0)),
            new Audit(
                pipeline.section("audit").flag("record_ids", false),
                pipeline.section("audit").text("topic", null)),
            pipeline.section("monitoring").flag("rows", false)
                ? pipeline.section("monitoring").text("topic_prefix", "")
                : null);
    if (!problems.isEmpty()) {
      throw new InvalidSettingsException(problems);
    }
    return settings;
  }

  private static Kafka kafka(ConfigSection environment, ConfigSection overrides) {
    var consumer = environment.section("kafka_consumer");
    var consumerConfig = clientConfig(consumer, ReservedClientSettings.CONSUMER);
    var rack = overrides.text(WorkerPodConstants.CLIENT_RACK, "").strip();
    if (!rack.isEmpty()) {
      consumerConfig.put("client.rack", rack);
    }
    return new Kafka(
        environment.requiredText("kafka_bootstrap_servers"),
        consumer.choice("group_protocol", GroupProtocol.class, GroupProtocol.CONSUMER),
        consumer.choice("auto_offset_reset", OffsetReset.class, OffsetReset.EARLIEST),
        KafkaSecurity.parse(environment.section("kafka_security")),
        consumerConfig,
        clientConfig(environment.section("kafka_producer"), ReservedClientSettings.PRODUCER));
  }

  private static Map<String, String> clientConfig(ConfigSection client, Set<String> owned) {
    var config = client.section("config");
    var texts = config.asTexts();
    for (var refused : ReservedClientSettings.reservedIn(texts, owned)) {
      config.problem(refused, "is set by the worker itself; remove it");
    }
    return texts;
  }

  private static Timeouts timeouts(
      ConfigSection environment, ConfigSection pipeline, ConfigSection overrides) {
    var consumer = environment.section("kafka_consumer");
    var producer = environment.section("kafka_producer");
    var defaults = Timeouts.DEFAULT;
    var transactionApi =
        producer.seconds("transaction_api_timeout_seconds", defaults.transactionApi(), MILLI);
    var message = producer.amount("message_timeout_ms", MILLI, defaults.message(), 1);
    var timeouts =
        new Timeouts(
            consumer.amount("max_poll_interval_ms", MILLI, defaults.maxPollInterval(), 1),
            consumer.amount("session_timeout_ms", MILLI, defaults.session(), 1),
            producer.amount("transaction_timeout_ms", MILLI, defaults.transaction(), 1),
            overrides.seconds(
                WorkerPodConstants.TRANSACTION_API_TIMEOUT_SECONDS, transactionApi, MILLI),
            overrides.amount(WorkerPodConstants.MESSAGE_TIMEOUT_MS, MILLI, message, 1),
            consumer.seconds("commit_retry_timeout_seconds", defaults.commitRetry(), Duration.ZERO),
            pipeline.duration("shutdown", defaults.shutdown()));
    checkOrder(timeouts, producer);
    return timeouts;
  }

  /** The API server checks the same where it can. */
  private static void checkOrder(Timeouts timeouts, ConfigSection producer) {
    if (timeouts.message().compareTo(timeouts.transaction()) >= 0) {
      producer.problem(
          "message_timeout_ms",
          "must be shorter than transaction_timeout_ms, which is %s; otherwise a transaction times out before its producer reports lost records; was %s"
              .formatted(
                  DurationFormat.format(timeouts.transaction()),
                  DurationFormat.format(timeouts.message())));
    }
    if (timeouts.transactionApi().compareTo(timeouts.maxPollInterval()) >= 0) {
      producer.problem(
          "transaction_api_timeout_seconds",
          "must be shorter than max_poll_interval_ms, which is %s; otherwise the worker can lose its group membership while it waits for a commit; was %s"
              .formatted(
                  DurationFormat.format(timeouts.maxPollInterval()),
                  DurationFormat.format(timeouts.transactionApi())));
    }
  }

  private static Stage stage(ConfigSection stage, ConfigSection overrides) {
    var name = stage.requiredText("name");
    var inputs = stage.texts("inputs");
    if (!stage.has("inputs") || List.of().equals(stage.raw("inputs"))) {
      stage.problem("inputs", "needs at least one topic");
    }
    if (!stage.has("type")) {
      stage.problem("type", "is required");
    }
    var onPoison = stage.section("on_poison");
    var formats =
        stage.has(SCHEMA_REGISTRY)
            ? FormatSettings.parse(stage.section(SCHEMA_REGISTRY))
            : FormatSettings.NONE;
    var tables =
        stage.sections(LOOKUP_TABLES).stream()
            .map(
                table ->
                    new LookupTableSettings(
                        table.requiredText("name"),
                        table.requiredText("topic"),
                        table.flag("optional", false),
                        table.flag("depends_on_reader", false)))
            .toList();
    return new Stage(
        name,
        stage.choice(
            "type",
            List.of(StageType.values()),
            type -> typeName(type, formats, tables),
            StageType.CUSTOM),
        stage.text("topic_name", name),
        stage.requiredText("group"),
        inputs,
        stage.sections("outputs").stream()
            .map(
                output ->
                    new Output(
                        output.requiredText("topic"),
                        output.choice("to", StageType.class, StageType.CUSTOM)))
            .toList(),
        stage.text("class_name", null),
        stage.integer("concurrency", 1, 1, 1024),
        new OnPoison(
            onPoison.integer("max_attempts", 3, 1, 1000),
            onPoison.text("dead_letter_topic", null),
            onPoison.choice("then", OnPoison.Then.class, OnPoison.Then.STOP),
            retry(onPoison.section("retry")),
            onPoison.flag("reject_data_errors", false),
            onPoison.integer("max_consecutive", 0, 1, Integer.MAX_VALUE)),
        config(stage.section("config").asMap(), overrides),
        stage.flag("starts_warm", false),
        new RecordLimits(
            stage.integer("parallel_records", 0, 1, RecordLimits.MAX_PARALLEL_RECORDS),
            stage.integer("max_records_per_second", 0, 1, Integer.MAX_VALUE)),
        stage.flag("oldest_first", false),
        null,
        stateMemory(stage),
        stage.flag("state_per_input", false),
        formats,
        tables,
        stage.has(NEW_GROUP_CHECK)
            ? new NewGroupCheck(stage.section(NEW_GROUP_CHECK).texts(EXCUSED_GROUPS))
            : null);
  }

  /**
   * Workers ignore unknown keys, so an image that is too old for a registry would write JSON into a
   * topic of Avro, and one that lacks a mapping would write other keys. One that is too old for
   * lookup tables would run without them. It refuses to start with an unknown type.
   */
  private static String typeName(
      StageType type, FormatSettings formats, List<LookupTableSettings> tables) {
    return typeName(type, formats)
        + (tables.isEmpty()
            ? ""
            : " with lookup tables (requires a worker image of 0.7.0 or later)");
  }

  private static String typeName(StageType type, FormatSettings formats) {
    if (!formats.usesRegistry()) {
      return type.id();
    }
    var mapping = formats.registry().mapping();
    return type.id()
        + " with a schema registry"
        + (mapping == FormatSettings.Mapping.V1 ? "" : " and mapping " + mapping.id());
  }

  private static StateMemory stateMemory(ConfigSection stage) {
    int standard = StateMemory.DEFAULT.percent();
    return new StateMemory(
        stage.integer("state_memory_percent", standard, standard, StateMemory.MAX_PERCENT));
  }

  private static OnPoison.Retry retry(ConfigSection retry) {
    var defaults = OnPoison.Retry.DEFAULT;
    return new OnPoison.Retry(
        retry.amount("delay_ms", MILLI, defaults.delay(), 1),
        retry.amount("max_delay_ms", MILLI, defaults.maxDelay(), 1),
        retry.amount("outage_tolerance_ms", MILLI, defaults.outageTolerance(), 0));
  }

  /** The default is left out, so that the files of existing pipelines do not change. */
  private static Map<String, Object> retry(OnPoison.Retry retry) {
    return retry.equals(OnPoison.Retry.DEFAULT)
        ? null
        : ordered(
            "delay_ms", retry.delay().toMillis(),
            "max_delay_ms", retry.maxDelay().toMillis(),
            "outage_tolerance_ms", retry.outageTolerance().toMillis());
  }

  /** If several pods share a loopback address, each sidecar gets its own port. */
  private static Map<String, Object> config(Map<String, Object> config, ConfigSection overrides) {
    var port = overrides.number(WorkerPodConstants.SIDECAR_PORT_VARIABLE, null, 1, 65_535);
    if (port == null || !(config.get(SIDECAR) instanceof Map<?, ?> given)) {
      return config;
    }
    var sidecar = new LinkedHashMap<String, Object>();
    given.forEach((key, value) -> sidecar.put(key.toString(), value));
    sidecar.put("port", port);
    var changed = new LinkedHashMap<>(config);
    changed.put(SIDECAR, sidecar);
    return changed;
  }

  private static BatchSettings batchSettings(ConfigSection batch) {
    var commit = batch.section("group_commit");
    var defaults = GroupCommit.DEFAULT;
    return new BatchSettings(
        limits(batch),
        batch.has("stages") ? limitsByKey(batch.section("stages")) : BatchSettings.DEFAULT_STAGES,
        limitsByKey(batch.section("topics")),
        new GroupCommit(
            commit.flag("enabled", defaults.enabled()),
            commit.integer("max_records", defaults.maxRecords(), 1, Integer.MAX_VALUE),
            commit.number("max_bytes", defaults.maxBytes(), 1, Long.MAX_VALUE),
            commit.amount("max_delay_ms", MILLI, defaults.maxDelay(), 0),
            Duration.ofMillis(
                commit.number(
                    "interval_ms",
                    defaults.interval().toMillis(),
                    0,
                    GroupCommit.MAX_INTERVAL.toMillis()))));
  }

  private static Map<String, BatchLimits> limitsByKey(ConfigSection config) {
    var limits = new LinkedHashMap<String, BatchLimits>();
    config.keys().forEach(key -> limits.put(key, limits(config.section(key))));
    return limits;
  }

  private static BatchLimits limits(ConfigSection config) {
    return new BatchLimits(
        integer(config.number("size", null, 1, Integer.MAX_VALUE)),
        config.amount("timeout_ms", MILLI, null, 0));
  }

  private static Map<String, Object> batch(BatchSettings batch) {
    var commit = batch.groupCommit();
    var map = limits(batch.global());
    map.put("stages", limitsByKey(batch.stages()));
    map.put("topics", limitsByKey(batch.topics()));
    var limits =
        ordered(
            "enabled", commit.enabled(),
            "max_records", commit.maxRecords(),
            "max_bytes", commit.maxBytes(),
            "max_delay_ms", commit.maxDelay().toMillis());
    // Only if it is set, so that an upgrade of the operator does not change the workers' version.
    if (!commit.interval().equals(GroupCommit.DEFAULT.interval())) {
      limits.put("interval_ms", commit.interval().toMillis());
    }
    map.put("group_commit", limits);
    return map;
  }

  private static Map<String, Object> limitsByKey(Map<String, BatchLimits> limits) {
    var map = new TreeMap<String, Object>();
    limits.forEach((key, value) -> map.put(key, limits(value)));
    return map;
  }

  private static Map<String, Object> limits(BatchLimits limits) {
    return ordered(
        "size",
        limits.size(),
        "timeout_ms",
        limits.timeout() == null ? null : limits.timeout().toMillis());
  }

  /** Whole seconds as an integer; fractions keep the milliseconds. */
  private static Number seconds(Duration duration) {
    return duration.toMillisPart() == 0
        ? (Number) duration.toSeconds()
        : BigDecimal.valueOf(duration.toMillis(), 3);
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static Integer unlessZero(int number) {
    return number == 0 ? null : number;
  }

  private static Integer integer(Long number) {
    return number == null ? null : number.intValue();
  }

  private static Object sorted(Object value) {
    if (value instanceof Map<?, ?> map) {
      var sorted = new TreeMap<String, Object>();
      map.forEach((key, inner) -> sorted.put(String.valueOf(key), sorted(inner)));
      return sorted;
    }
    return value instanceof List<?> list
        ? list.stream().map(WorkerConfigFormat::sorted).toList()
        : value;
  }

  /** A map with the given keys and values in order, without null values. */
  private static Map<String, Object> ordered(Object... keysAndValues) {
    var map = new LinkedHashMap<String, Object>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      if (keysAndValues[i + 1] != null) {
        map.put((String) keysAndValues[i], keysAndValues[i + 1]);
      }
    }
    return map;
  }
}
