package io.hamstring.operator.spec;

import static io.hamstring.contract.DurationFormat.parse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.hamstring.api.v1alpha1.BatchSpec.BatchBounds;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineCrd;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec.AlertsSpec;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec.TimeoutsSpec;
import io.hamstring.api.v1alpha1.StageSpec;
import io.hamstring.contract.ByteSizeFormat;
import io.hamstring.contract.StageType;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Kafka;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.operator.spec.Pipeline.AlertSettings;
import io.hamstring.operator.spec.Pipeline.FencingSettings;
import io.hamstring.operator.spec.StageGraph.Node;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Converts a stored spec into a complete pipeline, or into the list of all its problems.
 *
 * <p>It repeats no check of the CRD, and takes its defaults from there, because the API server
 * rejects such a spec first.
 */
public final class SpecResolver {

  private final HamstringPipelineSpec spec;
  private final StageGraph graph;
  private final ProblemCollector problems;

  private SpecResolver(HamstringPipelineSpec spec, ProblemCollector problems) {
    this.spec = spec;
    this.graph = StageGraph.of(spec.stages, spec.kafka.topics.prefix);
    this.problems = problems;
  }

  /** Resolves a spec that is about to be applied. */
  public static SpecResolution resolve(HamstringPipeline resource) {
    var exceeded = SpecLimits.problemsOf(writtenIn(resource));
    return exceeded.isEmpty()
        ? BuiltInStageSettings.check(resolveApplied(resource))
        : SpecResolution.invalid(exceeded, List.of());
  }

  /** Resolves a spec whose workers run already, and so have checked their settings themselves. */
  public static SpecResolution resolveApplied(HamstringPipeline resource) {
    var metadata = resource.getMetadata();
    var identity =
        new PipelineIdentity(
            metadata.getNamespace() == null ? "default" : metadata.getNamespace(),
            metadata.getName(),
            metadata.getUid() == null ? "" : metadata.getUid());
    return PipelineAnnotations.of(metadata.getAnnotations())
        .applyTo(resolve(writtenIn(resource), identity));
  }

  private static JsonNode writtenIn(HamstringPipeline resource) {
    var spec = resource.getSpec();
    return spec == null ? JsonNodeFactory.instance.objectNode() : spec.toJson();
  }

  /**
   * Resolves a spec as the user wrote it. The API server has checked it against the CRD, unless the
   * installed CRD is older than the operator.
   */
  public static SpecResolution resolve(JsonNode written, PipelineIdentity identity) {
    var problems = new ProblemCollector();
    try {
      var spec =
          HamstringPipelineSpec.parse(
              HamstringPipelineCrd.addDefaults(
                  ImplicitStages.addTo(DeprecatedSpecFields.translate(written, problems))));
      var pipeline = new SpecResolver(spec, problems).resolve(identity);
      if (pipeline != null) {
        return SpecResolution.of(pipeline, problems.warnings());
      }
    } catch (JsonMappingException invalid) {
      problems.add(
          ProblemCollector.pathOf("spec", invalid.getPath()),
          "has a value that the CRD of this operator does not allow",
          "correct it; kubectl explain describes the field");
    } catch (JsonProcessingException | RuntimeException inconsistent) {
      if (!problems.hasProblems()) {
        problems.add(
            "spec",
            "violates a rule of the CRD that this operator was released with",
            "apply that CRD, then apply the pipeline again");
      }
    }
    return SpecResolution.invalid(problems.problems(), problems.warnings());
  }

  private Pipeline resolve(PipelineIdentity identity) {
    StageValidator.validate(spec, identity, graph, problems);
    TopicValidator.validate(graph, spec.audit.topic, problems);
    new LookupTableValidator(graph, identity, spec.audit.topic, problems).validate();
    warnOfUnknownBatchKeys();
    warnOfLimitedInterval();
    var pipeline = assemble(identity);
    if (pipeline != null) {
      warnOfIdleWorkers();
      new SortedChainValidator(graph, SortedChains.of(pipeline), problems).validate();
    }
    return problems.hasProblems() ? null : pipeline;
  }

  private void warnOfIdleWorkers() {
    var topics = spec.kafka.topics;
    for (var node : graph.nodes()) {
      var scaling = node.spec().autoscaling;
      var most = scaling == null ? node.spec().replicas : scaling.maxReplicas;
      var partitions = topics.partitions * graph.inputsOf(node).size();
      if (topics.create && most != null && most > partitions) {
        problems.warn(
            node.path() + (scaling == null ? ".replicas" : ".autoscaling.maxReplicas"),
            "is %d, but the input topics of the stage will have %d partitions; unless they already have more, the additional workers are idle"
                .formatted(most, partitions));
      }
    }
  }

  private void warnOfLimitedInterval() {
    var commit = spec.batch.groupCommit;
    if (commit.interval == null) {
      return;
    }
    var path = "spec.batch.groupCommit.interval";
    if (!commit.enabled) {
      problems.warn(path, "has no effect while enabled is false; remove one of the two");
    } else if (parse(commit.interval).compareTo(parse(commit.maxDelay)) > 0) {
      problems.warn(
          path,
          "is %s, but maxDelay limits it to %s; increase maxDelay too"
              .formatted(commit.interval, commit.maxDelay));
    }
  }

  private void warnOfUnknownBatchKeys() {
    var names = graph.nodes().stream().map(StageGraph.Node::name).toList();
    var stages = bounds(spec.batch.stages);
    for (var key : BatchSettings.unknownStageKeys(stages, names)) {
      problems.warn(
          ProblemCollector.pathOf("spec.batch.stages", key),
          "is neither a stage of this pipeline nor a stage type, and has no effect");
    }
    var unread = new TreeSet<>(bounds(spec.batch.topics).keySet());
    graph.nodes().forEach(node -> graph.inputsOf(node).forEach(unread::remove));
    for (var topic : unread) {
      problems.warn(
          ProblemCollector.pathOf("spec.batch.topics", topic),
          "is not an input topic of this pipeline, and has no effect");
    }
  }

  /**
   * The pipeline, or null if the spec has problems. Also checks the free-form parts of the spec, so
   * it runs even if the spec has other problems.
   */
  private Pipeline assemble(PipelineIdentity identity) {
    var timeouts = timeouts(spec.timeouts);
    var protocol = GroupProtocol.valueOf(spec.kafka.groupProtocol.name());
    var client = new KafkaClientSettingsValidator(problems);
    var consumerConfig = client.consumer(spec.kafka, protocol);
    var producerConfig = client.producer(spec.kafka, timeouts.message());
    client.compare(spec.kafka, consumerConfig, producerConfig);
    var topicConfig = client.texts("spec.kafka.topics.config", spec.kafka.topics.config);
    var templates = new HashMap<Node, WorkerPodOverrides>();
    var configs = new HashMap<Node, StageConfig>();
    var formats = new FormatResolver(spec.schemaRegistry, graph, problems);
    formats.validate();
    for (var node : graph.nodes()) {
      templates.put(node, PodTemplateParser.read(spec.template, node, problems));
      StateMemoryResolver.validate(node, templates.get(node), problems);
      configs.put(node, StageConfig.of(node, spec.monitoring, formats, problems));
    }
    var replays = new ReplayResolver(graph, problems).resolve(spec.replays);
    if (problems.hasProblems()) {
      return null;
    }
    var access = KafkaAccess.of(spec.kafka, consumerConfig);
    var kafka =
        new Kafka(
            spec.kafka.bootstrapServers,
            protocol,
            OffsetReset.valueOf(spec.kafka.autoOffsetReset.name()),
            access.workers().security(),
            consumerConfig,
            producerConfig);
    var stages =
        graph.nodes().stream()
            .map(
                node ->
                    stage(identity, node, kafka, timeouts, templates.get(node), configs.get(node)))
            .toList();
    return new Pipeline(
        identity,
        spec.suspend,
        kafka,
        access,
        timeouts,
        spec.kafka.topics.create,
        new TopicResolver(graph, spec.kafka.topics, topicConfig).resolve(spec.audit.topic, stages),
        stages,
        alerts(spec.alerts),
        new FencingSettings(
            spec.fencing.enabled,
            parse(spec.fencing.unresponsiveAfter),
            spec.fencing.lostNodes,
            Set.of()),
        PodTemplateParser.labelsOf(spec.template),
        spec.serviceAccount == null || spec.serviceAccount.annotations == null
            ? Map.of()
            : spec.serviceAccount.annotations,
        replays,
        List.of());
  }

  private PipelineStage stage(
      PipelineIdentity identity,
      Node node,
      Kafka kafka,
      Timeouts timeouts,
      WorkerPodOverrides template,
      StageConfig config) {
    var stage = node.spec();
    var settings =
        new WorkerSettings(
            identity.namespace(),
            identity.name(),
            new WorkerSettings.Stage(
                    node.name(),
                    node.type(),
                    node.topicName(),
                    node.groupIn(identity),
                    graph.inputsOf(node),
                    graph.outputsOf(node),
                    stage.processor == null ? null : stage.processor.className,
                    stage.concurrency,
                    onPoison(stage.onPoison),
                    config.settings(),
                    stage.standby > 0)
                .withRecordLimits(
                    new RecordLimits(
                        Objects.requireNonNullElse(stage.parallelRecords, 0),
                        Objects.requireNonNullElse(stage.maxRecordsPerSecond, 0)))
                .withOldestFirst(Boolean.TRUE.equals(stage.oldestFirst))
                .withStateMemory(StateMemoryResolver.resolve(stage))
                .withStatePerInput(Boolean.TRUE.equals(stage.statePerInput))
                .withFormats(config.formats())
                .withLookupTables(
                    node.lookupTables().stream()
                        .map(
                            table ->
                                new LookupTableSettings(
                                    table.name,
                                    Node.topicOf(table),
                                    Boolean.TRUE.equals(table.optional),
                                    graph.isDownstreamOf(node, Node.topicOf(table))))
                        .toList()),
            kafka,
            timeouts,
            batch(node).forStage(node.name(), node.type(), graph.inputsOf(node)),
            BatchLimits.NONE,
            new Audit(spec.audit.recordIds, spec.audit.topic),
            monitoringTopicPrefix(node));
    return new PipelineStage(
        settings,
        workers(stage),
        stage.standby,
        template,
        "",
        config.files(),
        stage.trial == null ? TrialPolicy.DEFAULT_DURATION : parse(stage.trial.duration),
        false,
        Boolean.TRUE.equals(stage.suspend),
        Optional.ofNullable(stage.maxWait).map(wait -> parse(wait)),
        node.lookupTables().stream()
            .filter(table -> Boolean.FALSE.equals(table.waitForFeeder))
            .map(table -> table.name)
            .collect(Collectors.toUnmodifiableSet()));
  }

  private static OnPoison onPoison(StageSpec.PoisonSpec poison) {
    var delay = parse(poison.retryDelay);
    var maxDelay = Collections.max(List.of(delay, parse(poison.maxRetryDelay)));
    return new OnPoison(
        poison.maxAttempts,
        poison.deadLetterTopic,
        OnPoison.Then.valueOf(poison.then.name()),
        new OnPoison.Retry(delay, maxDelay, parse(poison.outageTolerance)),
        poison.rejectDataErrors,
        Objects.requireNonNullElse(poison.maxConsecutive, 0));
  }

  /** Null if the stage writes no monitoring rows. */
  private String monitoringTopicPrefix(Node node) {
    return node.type() != StageType.MONITORING
            && !node.type().isGeneric()
            && !node.deliversOutsideKafka()
            && spec.monitoring != null
            && spec.monitoring.clickhouse != null
        ? graph.prefix()
        : null;
  }

  private static ReplicaPolicy workers(StageSpec stage) {
    if (stage.replicas != null) {
      return new ReplicaPolicy.Fixed(stage.replicas);
    }
    var scaling = stage.autoscaling;
    return scaling == null
        ? new ReplicaPolicy.SetByOthers()
        : new ReplicaPolicy.Autoscaled(
            scaling.minReplicas,
            scaling.maxReplicas,
            parse(scaling.targetDrain),
            scaling.dryRun,
            OptionalInt.empty());
  }

  private static Timeouts timeouts(TimeoutsSpec timeouts) {
    return new Timeouts(
        parse(timeouts.maxPollInterval),
        parse(timeouts.session),
        parse(timeouts.transaction),
        parse(timeouts.transactionApi),
        parse(timeouts.message),
        parse(timeouts.commitRetry),
        parse(timeouts.shutdown));
  }

  private BatchSettings batch(Node node) {
    var batch = spec.batch;
    var commit = batch.groupCommit;
    var topics = bounds(batch.topics);
    if (node.spec().batch != null) {
      // Limits of topics win over all others, so those of the stage become limits of its topics.
      var own = limits(node.spec().batch);
      graph.inputsOf(node).forEach(topic -> topics.merge(topic, own, BatchLimits::overriddenBy));
    }
    return new BatchSettings(
        new BatchLimits(batch.size, parse(batch.timeout)),
        bounds(batch.stages),
        topics,
        new GroupCommit(
            commit.enabled,
            commit.maxRecords,
            ByteSizeFormat.parse(commit.maxBytes),
            parse(commit.maxDelay),
            commit.interval == null ? GroupCommit.DEFAULT.interval() : parse(commit.interval)));
  }

  private static Map<String, BatchLimits> bounds(Map<String, BatchBounds> written) {
    var bounds = new LinkedHashMap<String, BatchLimits>();
    if (written != null) {
      written.forEach((key, value) -> bounds.put(key, limits(value)));
    }
    return bounds;
  }

  private static BatchLimits limits(BatchBounds written) {
    return new BatchLimits(written.size, written.timeout == null ? null : parse(written.timeout));
  }

  private static AlertSettings alerts(AlertsSpec alerts) {
    return new AlertSettings(
        alerts.membershipLoss.count,
        parse(alerts.membershipLoss.window),
        parse(alerts.outputSilence),
        parse(alerts.lagGrowthWindow),
        parse(alerts.hangingTransaction),
        alerts.deadLetterPercent);
  }
}
