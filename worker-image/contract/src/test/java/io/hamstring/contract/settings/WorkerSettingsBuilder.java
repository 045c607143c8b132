package io.hamstring.contract.settings;

import io.hamstring.contract.StageType;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Kafka;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds {@link WorkerSettings} or a {@link Stage} for tests. Every component has a default. */
public final class WorkerSettingsBuilder {

  private String namespace = "ns";
  private String pipeline = "pipeline";
  private String name = "stage";
  private StageType type = StageType.CUSTOM;
  private String topicName;
  private String group = "group";
  private List<String> inputs = List.of("in");
  private List<Output> outputs = List.of();
  private String className;
  private int concurrency = 1;
  private OnPoison onPoison = OnPoison.DEFAULT;
  private Map<String, Object> config = Map.of();
  private boolean startsAsStandby;
  private RecordLimits recordLimits = RecordLimits.NONE;
  private boolean oldestFirst;
  private StateDecision onStateMismatch;
  private StateMemory stateMemory = StateMemory.DEFAULT;
  private final List<LookupTableSettings> lookupTables = new ArrayList<>();
  private FormatSettings formats = FormatSettings.NONE;
  private String bootstrapServers = "localhost:9092";
  private GroupProtocol groupProtocol = GroupProtocol.CONSUMER;
  private OffsetReset offsetReset = OffsetReset.EARLIEST;
  private KafkaSecurity security = KafkaSecurity.NONE;
  private Map<String, String> consumerConfig = Map.of();
  private Map<String, String> producerConfig = Map.of();
  private Timeouts timeouts = Timeouts.DEFAULT;
  private BatchSettings batch = BatchSettings.defaults();
  private BatchLimits environmentBatchLimits = BatchLimits.NONE;
  private Audit audit = Audit.OFF;
  private String monitoringTopicPrefix;

  public WorkerSettingsBuilder namespace(String namespace) {
    this.namespace = namespace;
    return this;
  }

  public WorkerSettingsBuilder pipeline(String pipeline) {
    this.pipeline = pipeline;
    return this;
  }

  public WorkerSettingsBuilder name(String name) {
    this.name = name;
    return this;
  }

  public WorkerSettingsBuilder type(StageType type) {
    this.type = type;
    return this;
  }

  /** Defaults to the name of the stage. */
  public WorkerSettingsBuilder topicName(String topicName) {
    this.topicName = topicName;
    return this;
  }

  public WorkerSettingsBuilder group(String group) {
    this.group = group;
    return this;
  }

  public WorkerSettingsBuilder inputs(List<String> inputs) {
    this.inputs = inputs;
    return this;
  }

  public WorkerSettingsBuilder outputs(List<Output> outputs) {
    this.outputs = outputs;
    return this;
  }

  public WorkerSettingsBuilder className(String className) {
    this.className = className;
    return this;
  }

  public WorkerSettingsBuilder concurrency(int concurrency) {
    this.concurrency = concurrency;
    return this;
  }

  public WorkerSettingsBuilder onPoison(OnPoison onPoison) {
    this.onPoison = onPoison;
    return this;
  }

  public WorkerSettingsBuilder config(Map<String, Object> config) {
    this.config = config;
    return this;
  }

  public WorkerSettingsBuilder startsAsStandby(boolean startsAsStandby) {
    this.startsAsStandby = startsAsStandby;
    return this;
  }

  public WorkerSettingsBuilder recordLimits(RecordLimits recordLimits) {
    this.recordLimits = recordLimits;
    return this;
  }

  public WorkerSettingsBuilder oldestFirst(boolean oldestFirst) {
    this.oldestFirst = oldestFirst;
    return this;
  }

  public WorkerSettingsBuilder onStateMismatch(StateDecision onStateMismatch) {
    this.onStateMismatch = onStateMismatch;
    return this;
  }

  public WorkerSettingsBuilder stateMemory(StateMemory stateMemory) {
    this.stateMemory = stateMemory;
    return this;
  }

  public WorkerSettingsBuilder formats(FormatSettings formats) {
    this.formats = formats;
    return this;
  }

  public WorkerSettingsBuilder bootstrapServers(String bootstrapServers) {
    this.bootstrapServers = bootstrapServers;
    return this;
  }

  public WorkerSettingsBuilder groupProtocol(GroupProtocol groupProtocol) {
    this.groupProtocol = groupProtocol;
    return this;
  }

  public WorkerSettingsBuilder offsetReset(OffsetReset offsetReset) {
    this.offsetReset = offsetReset;
    return this;
  }

  public WorkerSettingsBuilder security(KafkaSecurity security) {
    this.security = security;
    return this;
  }

  public WorkerSettingsBuilder consumerConfig(Map<String, String> consumerConfig) {
    this.consumerConfig = consumerConfig;
    return this;
  }

  public WorkerSettingsBuilder producerConfig(Map<String, String> producerConfig) {
    this.producerConfig = producerConfig;
    return this;
  }

  public WorkerSettingsBuilder timeouts(Timeouts timeouts) {
    this.timeouts = timeouts;
    return this;
  }

  public WorkerSettingsBuilder batch(BatchSettings batch) {
    this.batch = batch;
    return this;
  }

  public WorkerSettingsBuilder environmentBatchLimits(BatchLimits environmentBatchLimits) {
    this.environmentBatchLimits = environmentBatchLimits;
    return this;
  }

  public WorkerSettingsBuilder audit(Audit audit) {
    this.audit = audit;
    return this;
  }

  public WorkerSettingsBuilder monitoringTopicPrefix(String monitoringTopicPrefix) {
    this.monitoringTopicPrefix = monitoringTopicPrefix;
    return this;
  }

  public WorkerSettingsBuilder lookupTable(String tableName, String topic) {
    lookupTables.add(new LookupTableSettings(tableName, topic));
    return this;
  }

  public Stage buildStage() {
    return new Stage(
        name,
        type,
        topicName == null ? name : topicName,
        group,
        inputs,
        outputs,
        className,
        concurrency,
        onPoison,
        config,
        startsAsStandby,
        recordLimits,
        oldestFirst,
        onStateMismatch,
        stateMemory,
        false,
        formats,
        lookupTables,
        null);
  }

  public WorkerSettings build() {
    return new WorkerSettings(
        namespace,
        pipeline,
        buildStage(),
        new Kafka(
            bootstrapServers, groupProtocol, offsetReset, security, consumerConfig, producerConfig),
        timeouts,
        batch,
        environmentBatchLimits,
        audit,
        monitoringTopicPrefix);
  }
}
