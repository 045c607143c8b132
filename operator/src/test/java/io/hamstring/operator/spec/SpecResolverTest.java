package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineCrd;
import io.hamstring.contract.ByteSizeFormat;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.ReservedClientSettings;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Output;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecResolverTest {

  @Test
  void schemaDefaultsMatchTheWorker() {
    var pipeline = TestSpecs.resolve(TestSpecs.GOOD).pipeline().orElseThrow();

    var settings = pipeline.stages().get(4).settings();
    assertThat(settings.timeouts()).isEqualTo(WorkerSettings.Timeouts.DEFAULT);
    assertThat(settings.batch())
        .isEqualTo(
            BatchSettings.defaults()
                .forStage(settings.stage().name(), settings.stage().type(), List.of()));
    assertThat(settings.audit()).isEqualTo(WorkerSettings.Audit.OFF);
    assertThat(settings.stage().onPoison()).isEqualTo(WorkerSettings.OnPoison.DEFAULT);
    assertThat(settings.kafka().groupProtocol()).isEqualTo(GroupProtocol.CONSUMER);
    assertThat(settings.environmentBatchLimits()).isEqualTo(BatchLimits.NONE);
  }

  @Test
  void schemaPatternsMatchTheWorker() {
    var spec = HamstringPipelineCrd.specSchema();

    assertThat(
            spec.at("/properties/timeouts/properties/message/x-kubernetes-validations/0/rule")
                .asText())
        .contains(DurationFormat.PATTERN);
    assertThat(ByteSizeFormat.parse("999999999Gi")).isPositive();
    assertThat(spec.at("/properties/stages/items/properties/type/enum"))
        .extracting(node -> node.asText())
        .containsExactlyInAnyOrderElementsOf(
            List.of(StageType.values()).stream().map(StageType::id).toList());
  }

  @Test
  void stagesAreJoinedByTopicsWithTheNamesOfHamstring() {
    var pipeline = new Resolved("dns-pipeline").pipeline();

    assertThat(pipeline.stages())
        .extracting(PipelineStage::name, PipelineStage::inputTopics, PipelineStage::outputTopics)
        .containsExactly(
            tuple(
                "logserver",
                List.of("hamstring_input-dns"),
                List.of("pipeline-logserver_to_collector-dga_collector")),
            tuple(
                "dga-collector",
                List.of("pipeline-logserver_to_collector-dga_collector"),
                List.of("pipeline-batch_sender_to_prefilter-dga_filter")),
            tuple(
                "dga-filter",
                List.of("pipeline-batch_sender_to_prefilter-dga_filter"),
                List.of("pipeline-prefilter_to_inspector-dga_inspector")),
            tuple(
                "dga-inspector",
                List.of("pipeline-prefilter_to_inspector-dga_inspector"),
                List.of(
                    "pipeline-inspector_to_detector-RF-dga_detector",
                    "pipeline-inspector_to_detector-domainator")),
            tuple(
                "dga-detector",
                List.of("pipeline-inspector_to_detector-RF-dga_detector"),
                List.of("pipeline-detector_to_alerter-generic")),
            tuple(
                "domainator",
                List.of("pipeline-inspector_to_detector-domainator"),
                List.of("pipeline-detector_to_alerter-generic")),
            tuple(
                "alerter",
                List.of("pipeline-detector_to_alerter-generic"),
                List.of("hamstring_alerts")));
  }

  @Test
  void everyTopicIsRequiredOnceWithThePartitionsOfTheSpec() {
    var pipeline = new Resolved("dns-pipeline").pipeline();

    assertThat(pipeline.topics())
        .hasSize(8)
        .isSortedAccordingTo(Comparator.comparing(RequiredTopic::name));
    assertThat(pipeline.topics())
        .allSatisfy(
            topic -> {
              assertThat(topic.partitions()).isEqualTo(6);
              assertThat(topic.replicationFactor()).isEqualTo((short) 1);
            });
  }

  @ParameterizedTest(name = "{0} = {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /stages/4/replicas    | 6                                | false
          /stages/4/replicas    | 7                                | true
          /stages/4/autoscaling | {minReplicas: 1, maxReplicas: 6} | false
          /stages/4/autoscaling | {minReplicas: 1, maxReplicas: 7} | true
          """)
  void moreWorkersThanPartitionsAreAWarning(String pointer, String value, boolean warned) {
    var specResolution = TestSpecs.with(pointer, value);

    assertThat(specResolution.pipeline()).isPresent();
    assertThat(specResolution.warnings().stream().anyMatch(warning -> warning.contains("are idle")))
        .isEqualTo(warned);
  }

  @Test
  void intervalAboveTheLongestDelayIsLimitedWithAWarning() {
    var resolution = TestSpecs.with("/batch/groupCommit/interval", "500ms");

    var settings = resolution.pipeline().orElseThrow().stages().get(0).settings();
    assertThat(settings.effectiveGroupCommit().limitedInterval()).hasMillis(100);
    assertThat(resolution.warnings())
        .anyMatch(warning -> warning.contains("increase maxDelay too"));
  }

  @Test
  void intervalWithoutGroupCommitIsAWarning() {
    var resolution = TestSpecs.with("/batch/groupCommit", "{enabled: false, interval: 1s}");

    assertThat(resolution.warnings())
        .filteredOn(warning -> warning.contains("groupCommit.interval"))
        .singleElement()
        .asString()
        .contains("has no effect while enabled is false");
  }

  @Test
  void logserverAndAlerterHaveDefaultTopics() {
    var stages = TestSpecs.resolve(TestSpecs.GOOD).pipeline().orElseThrow().stages();

    assertThat(stages.get(0).inputTopics()).containsExactly("hamstring_input-dns");
    assertThat(stages.get(5).settings().stage().outputs())
        .containsExactly(new Output("hamstring_alerts", StageType.CUSTOM));
  }

  @Test
  void stageWritesOneTopicPerReader() {
    var stages =
        TestSpecs.resolve(
                """
                kafka: {bootstrapServers: 'kafka:9092'}
                stages:
                  - {name: inspect, type: inspector, inputs: {topics: [x]}}
                  - {name: one, type: detector, inputs: {stages: [inspect]}}
                  - {name: two, type: detector, inputs: {stages: [inspect, one]},
                     outputs: {topics: [mine]}}
                """)
            .pipeline()
            .orElseThrow()
            .stages();

    assertThat(stages.get(0).settings().stage().outputs())
        .containsExactly(
            new Output("pipeline-inspector_to_detector-one", StageType.DETECTOR),
            new Output("pipeline-inspector_to_detector-two", StageType.DETECTOR));
    assertThat(stages.get(2).inputTopics())
        .containsExactly("pipeline-inspector_to_detector-two", "pipeline-detector_to_detector-two");
    assertThat(stages.get(2).settings().stage().outputs())
        .containsExactly(new Output("mine", StageType.CUSTOM));
  }

  @Test
  void deadLetterAndAuditTopicsAreCreated() {
    var pipeline =
        TestSpecs.resolve(
                """
                kafka: {bootstrapServers: 'kafka:9092', topics: {config: {retention.ms: 900000}}}
                audit: {recordIds: true, topic: trail}
                stages:
                  - name: mine
                    type: custom
                    inputs: {topics: [in]}
                    processor: {className: com.example.Mine}
                    onPoison: {deadLetterTopic: mine-dlt}
                """)
            .pipeline()
            .orElseThrow();

    assertThat(pipeline.topics())
        .extracting(RequiredTopic::name)
        .containsExactly("in", "mine-dlt", "trail");
    assertThat(pipeline.topics().get(0).config()).isEqualTo(Map.of("retention.ms", "900000"));
    var settings = pipeline.stages().get(0).settings();
    assertThat(settings.audit()).isEqualTo(new WorkerSettings.Audit(true, "trail"));
    assertThat(settings.stage().className()).isEqualTo("com.example.Mine");
    assertThat(settings.stage().onPoison().deadLetterTopic()).isEqualTo("mine-dlt");
  }

  @Test
  void retryDelayAboveItsMaximumStaysConstant() {
    var stages =
        TestSpecs.with("/stages/0/onPoison", "{retryDelay: 1m, outageTolerance: 0s}")
            .pipeline()
            .orElseThrow()
            .stages();

    assertThat(stages)
        .extracting(stage -> stage.settings().stage().onPoison().retry())
        .startsWith(
            new WorkerSettings.OnPoison.Retry(
                Duration.ofMinutes(1), Duration.ofMinutes(1), Duration.ZERO),
            WorkerSettings.OnPoison.Retry.DEFAULT);
  }

  @Test
  void replicaPolicyFollowsTheSpec() {
    assertThat(workers("/stages/4/replicas", "3")).isEqualTo(new ReplicaPolicy.Fixed(3));
    assertThat(workers("/stages/4/autoscaling", "{maxReplicas: 6}"))
        .isEqualTo(
            new ReplicaPolicy.Autoscaled(1, 6, Duration.ofSeconds(60), false, OptionalInt.empty()));
    assertThat(workers("/stages/4/concurrency", "2")).isEqualTo(new ReplicaPolicy.SetByOthers());
  }

  @Test
  void clientSettingsMayBeNumbersAndBooleans() {
    var specResolution =
        TestSpecs.with("/kafka/consumerConfig", "{fetch.max.wait.ms: 1000000, check.crcs: false}");

    assertThat(specResolution.problems()).isEmpty();
    assertThat(specResolution.pipeline().orElseThrow().kafka().consumerConfig())
        .isEqualTo(Map.of("fetch.max.wait.ms", "1000000", "check.crcs", "false"));
  }

  @Test
  void reservedSettingsDependOnTheGroupProtocol() {
    assertThat(classicWith("heartbeat.interval.ms: 500").problems()).isEmpty();
    assertThat(classicWith("group.remote.assignor: uniform").message())
        .contains("remove it: it requires groupProtocol consumer");
    assertThat(classicWith("session.timeout.ms: 6000").message())
        .contains("use spec.timeouts.session");
    assertThat(
            TestSpecs.with("/kafka/consumerConfig", "{group.remote.assignor: uniform}").problems())
        .isEmpty();
  }

  @Test
  void settingsThatTheWorkerRejectsAreRejectedEarlier() {
    for (var name : ReservedClientSettings.CONSUMER) {
      assertThat(TestSpecs.with("/kafka/consumerConfig", "{" + name + ": 1}").problems())
          .hasSize(1);
    }
    for (var name : ReservedClientSettings.PRODUCER) {
      assertThat(TestSpecs.with("/kafka/producerConfig", "{" + name + ": 1}").problems())
          .hasSize(1);
    }
  }

  @Test
  void equalTopicNamesOfOneTypeConflict() {
    var specResolution =
        TestSpecs.resolve(
            """
            kafka: {bootstrapServers: 'kafka:9092'}
            stages:
              - {name: i, type: inspector, inputs: {topics: [t]}}
              - {name: a, type: detector, topicName: same, group: g, inputs: {stages: [i]}}
              - {name: b, type: detector, topicName: same, group: g, inputs: {stages: [i]}}
            """);

    assertThat(specResolution.message())
        .contains(
            "spec.stages[2].topicName: gives stage 'b' the input topic"
                + " 'pipeline-inspector_to_detector-same', which stage 'a' already has; set a"
                + " topicName that no other stage of this type has")
        .contains("spec.stages[2].group: is 'g', the same as in stage 'a'");
  }

  @Test
  void allSettingProblemsAreReportedTogether() {
    var specResolution =
        TestSpecs.resolve(
            """
            kafka: {bootstrapServers: 'kafka:9092', consumerConfig: {group.id: x}}
            stages:
              - {name: a, type: detector, inputs: {stages: [nobody]}, template: {resources: {x: 1}}}
              - {name: b, type: alerter, inputs: {topics: ['..']}}
            """);

    assertThat(specResolution.problems())
        .extracting(problem -> problem.substring(0, problem.indexOf(": ")))
        .containsExactlyInAnyOrder(
            "spec.kafka.consumerConfig[\"group.id\"]",
            "spec.stages[0].inputs.stages[0]",
            "spec.stages[0].template.resources.x",
            "spec.stages[1].inputs.topics[0]");
  }

  @Test
  void missingSpecAndWrongTypeAreProblems() {
    var empty = new HamstringPipeline();
    empty.setMetadata(new ObjectMetaBuilder().withName("a").withNamespace("b").build());

    assertThat(SpecResolver.resolve(empty).message())
        .startsWith("spec: violates a rule of the CRD");
    assertThat(TestSpecs.resolve("nonsense").message())
        .startsWith("spec: has a value that the CRD of this operator does not allow");
    assertThat(TestSpecs.resolve("null").message()).startsWith("spec: violates a rule of the CRD");
  }

  @Test
  void noMessageShowsTheValueOfAClientSetting() {
    var specResolution =
        TestSpecs.with("/kafka/producerConfig", "{ssl.key.password: hush, batch.size: hush}");

    assertThat(specResolution.problems()).hasSize(2);
    assertThat(specResolution.message()).doesNotContain("hush");
  }

  private static ReplicaPolicy workers(String pointer, String value) {
    return TestSpecs.with(pointer, value).pipeline().orElseThrow().stages().get(4).replicaPolicy();
  }

  private static SpecResolution classicWith(String setting) {
    return TestSpecs.resolve(
        TestSpecs.GOOD.replace(
            "9092'", "9092', groupProtocol: classic, consumerConfig: {" + setting + "}"));
  }

  private record Resolved(String sample) {
    Pipeline pipeline() {
      var specResolution = SpecResolver.resolve(TestSpecs.sample(sample));
      assertThat(specResolution.message()).isEmpty();
      return specResolution.pipeline().orElseThrow();
    }
  }

  @Test
  void prefixSeparatesTheTopicsOfTwoPipelines() {
    var spec =
        TestSpecs.GOOD.replace("'kafka:9092'", "'kafka:9092', topics: {prefix: b.}")
            + "monitoring: {clickhouse: {url: 'http://c:8123'}}\n";
    var pipeline = TestSpecs.resolve(spec).pipeline().orElseThrow();

    assertThat(pipeline.topics())
        .extracting(RequiredTopic::name)
        .filteredOn(topic -> !topic.equals("hamstring_input-dns"))
        .allMatch(topic -> topic.startsWith("b."))
        .contains("b.hamstring_alerts", "b.clickhouse_alerts", "b.monitoring-dlt");
    assertThat(pipeline.stages().get(1).settings().monitoringTopicPrefix()).isEqualTo("b.");
    var other = TestSpecs.resolve(TestSpecs.GOOD).pipeline().orElseThrow();
    assertThat(ExclusiveResources.of(pipeline))
        .filteredOn(claim -> claim.startsWith("topic"))
        .doesNotContainAnyElementsOf(ExclusiveResources.of(other));
  }

  @Test
  void batchOfAStageWinsOverAllOthers() {
    var spec =
        TestSpecs.GOOD.replace(
                "{name: detect, type: detector,",
                "{name: detect, type: detector, batch: {size: 7},")
            + "batch: {size: 1, timeout: 2s, stages: {detect: {size: 2}}, topics:"
            + " {pipeline-inspector_to_detector-detect: {size: 3, timeout: 3s}}}\n";
    var settings = TestSpecs.resolve(spec).pipeline().orElseThrow().stages().get(4).settings();

    var limits = settings.effectiveBatchLimits(BatchLimits.NONE);
    assertThat(limits.size()).isEqualTo(7);
    assertThat(limits.timeout()).isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void outputCanNameTheTypeOfItsReader() {
    var outputs = "{topics: [for-hamstring], readBy: detector}";
    var pipeline = TestSpecs.with("/stages/4/outputs", outputs).pipeline().orElseThrow();

    assertThat(pipeline.stages().get(4).settings().stage().outputs())
        .filteredOn(output -> output.to() == StageType.DETECTOR)
        .containsExactly(new WorkerSettings.Output("for-hamstring", StageType.DETECTOR));
  }
}
