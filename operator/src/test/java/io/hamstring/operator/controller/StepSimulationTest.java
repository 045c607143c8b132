package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.ChainSpecs;
import io.hamstring.operator.spec.PipelineAnnotations;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Edits, failures and manual changes meet the steps of a {@link SimulatedPipeline}. */
class StepSimulationTest {

  private static final int RUNS = Integer.getInteger("hamstring.step.runs", 12);
  private static final String KAFKA = "kafka: {bootstrapServers: '127.0.0.1:1'}\nstages:\n";
  private static final String FIRST = stage("first", "inputs: {topics: [in]}");

  private static MockApiServer api;

  private String name;
  private SimulatedPipeline pipeline;

  @BeforeAll
  static void startApiServer() {
    api = new MockApiServer();
  }

  @AfterAll
  static void stopApiServer() {
    api.close();
  }

  static LongStream seeds() {
    return LongStream.range(0, RUNS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void removedStageLeavesNoRecordBehind(long seed) {
    var middle = stage("middle", "inputs: {stages: [first]}");
    start("drain", seed, FIRST + middle + stage("last", "inputs: {stages: [middle]}"));

    edit(FIRST + stage("last", "inputs: {stages: [first]}"));
    pipeline.runUntil("the end of middle", () -> pipeline.deployedVersions().size() == 2);
    pipeline.settle();

    assertThat(pipeline.workers.topicsWithLag()).isEmpty();
  }

  static LongStream fewerSeeds() {
    return LongStream.range(0, RUNS / 4);
  }

  @ParameterizedTest
  @MethodSource("fewerSeeds")
  void removedSortsWriteTheirBuffersOneAfterAnother(long seed) {
    var sorts = sort("middle", "stages: [first]") + sort("again", "stages: [middle]");
    start("sorts", seed, FIRST + sorts + stage("last", "inputs: {stages: [again]}"));
    buffer("pipeline-custom_to_sort-middle");

    edit(FIRST + stage("last", "inputs: {stages: [first]}"));
    pipeline.runUntil("the flag of the first sort", () -> chainOf("middle").drains());
    assertThat(chainOf("first").timedOutputs()).containsExactly("pipeline-custom_to_sort-middle");
    pipeline.runUntil("the end of the sorts", () -> pipeline.deployedVersions().size() == 2);
    pipeline.settle();

    assertThat(pipeline.workers.topicsWithLag()).isEmpty();
    assertThat(pipeline.workers.topicsWithBufferedRecords()).isEmpty();
    assertThat(entriesOf("first")).containsEntry(TimeChain.ENTRY, "");
  }

  @ParameterizedTest
  @MethodSource("fewerSeeds")
  void removedSortOfABusySourceWritesItsBuffer(long seed) {
    start(
        "source", seed, sort("first", "topics: [in]") + stage("last", "inputs: {stages: [first]}"));
    buffer("in");

    edit(stage("last", "inputs: {topics: [other]}"));
    pipeline.runUntil(
        "the end of the sort",
        () -> {
          pipeline.workers.produce("in");
          return pipeline.deployedVersions().size() == 1;
        });
    pipeline.settle();

    assertThat(pipeline.workers.topicsWithLag()).containsExactly("in");
    assertThat(pipeline.workers.topicsWithBufferedRecords()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("fewerSeeds")
  void sortFollowsADeletedWriterUntilItsTopicHasEnded(long seed) {
    var last = stage("last", "inputs: {stages: [middle]}");
    start("writer", seed, FIRST + sort("middle", "stages: [first]") + last);
    buffer("pipeline-custom_to_sort-middle");

    edit(sort("middle", "topics: [other]") + last);
    pipeline.runUntil(
        "the end of the drain", () -> chainOf("middle").inputs().equals(List.of("other")));
    pipeline.settle();

    assertThat(pipeline.workers.topicsWithLag()).isEmpty();
    assertThat(pipeline.workers.topicsWithBufferedRecords()).isEmpty();
  }

  @Test
  void sortBehindAnExistingTopicRestartsNoWorker() {
    var writer = stage("first", "inputs: {topics: [in]}, outputs: {topics: [out]}");
    var beside = stage("last", "inputs: {topics: [out]}");
    start("added", 0, writer + beside);
    var versions = pipeline.deployedVersions();
    var entries = entriesOf("last");
    assertThat(entriesOf("first")).doesNotContainKey(TimeChain.ENTRY);

    edit(writer + beside + sort("middle", "topics: [out]"));
    pipeline.runUntil("the sort", () -> pipeline.deployedVersions().size() == 3);

    assertThat(pipeline.deployedVersions()).containsAll(versions);
    assertThat(chainOf("first").timedOutputs()).containsExactly("out");
    assertThat(entriesOf("last")).isEqualTo(entries);
  }

  private void buffer(String topic) {
    IntStream.range(0, 4).forEach(_ -> pipeline.workers.produce(topic));
    pipeline.runUntil("the buffer", () -> pipeline.workers.topicsWithLag().isEmpty());
  }

  private Map<String, String> entriesOf(String stage) {
    return pipeline.stored().rolloutEntriesOf(stage);
  }

  private TimeChain chainOf(String stage) {
    return TimeChain.parse(entriesOf(stage).getOrDefault(TimeChain.ENTRY, "")).orElseThrow();
  }

  private static String sort(String name, String inputs) {
    return "  - %s\n".formatted(ChainSpecs.sort(name, "replicas: 1, inputs: {" + inputs + "}"));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void manualScalingIsRevertedWithAnEvent(long seed) {
    start("scale", seed, FIRST);

    pipeline.soon(
        () ->
            api.client
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(MockApiServer.NAMESPACE)
                .withName(name + "-first")
                .delete());
    pipeline.soon(
        () ->
            api.unlockedDeployment(name + "-first").accept(live -> live.getSpec().setReplicas(9)));
    pipeline.runFor(30);

    assertThat(api.deployment(name + "-first").getSpec().getReplicas()).isOne();
    assertThat(api.events(name))
        .filteredOn(event -> event.getReason().equals("ChangeReverted"))
        .extracting(Event::getMessage)
        .singleElement()
        .asString()
        .contains("spec.replicas");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void failedVersionIsRolledBackOnlyIfTheProvenOneHasItsSecret(long seed) {
    var secretName = "old-" + seed;
    var secret =
        api.client
            .secrets()
            .inNamespace(MockApiServer.NAMESPACE)
            .resource(new SecretBuilder().withNewMetadata().withName(secretName).and().build());
    var volume =
        "template: {volumes: [{name: old, secret: {secretName: %s}}]}".formatted(secretName);
    start("rollback", seed, stage("first", "inputs: {topics: [in]}, " + volume));
    var proven = pipeline.deployedVersions();
    edit(FIRST);
    pipeline.settle();
    var tried = pipeline.deployedVersions();

    pipeline.soon(() -> tried.forEach(pipeline.workers::failTrialOf));
    pipeline.runUntil(
        "the report of the missing Secret",
        () -> {
          assertThat(pipeline.deployedVersions()).isEqualTo(tried).isNotEqualTo(proven);
          var plan = pipeline.state().plans().get("first");
          return plan.phase() == StagePhase.ROLLOUT_FAILED && plan.message().contains(secretName);
        });

    secret.create();
    pipeline.runUntil("the rollback", () -> pipeline.deployedVersions().equals(proven));
  }

  @Test
  void errorThatAlsoStopsTheEarlierSpecIsReportedAndSupervisionContinues() {
    start("unreadable", 0, FIRST);
    var withoutSpec =
        new DeploymentBuilder(api.deployment(name + "-first"))
            .withSpec(null)
            .editMetadata()
            .withName(name + "-removed")
            .endMetadata()
            .build();

    pipeline.reconcileWithCached(withoutSpec);

    assertThat(pipeline.state().outcome().applyResult().rejected())
        .singleElement()
        .asString()
        .contains("unexpected NullPointerException");
    assertThat(pipeline.state().pipeline()).isPresent();
    assertThat(pipeline.state().plans()).containsKey("first");
  }

  @Test
  void restartedOperatorSuspendsWorkersAlthoughItCanResolveNoSpec() {
    var stages = FIRST + stage("last", "inputs: {stages: [first]}");
    start("suspend", 0, stages);
    var refused =
        """
        kafka:
          bootstrapServers: '127.0.0.1:1'
          tls: {}
          authentication:
            {type: scram-sha-512, username: u, passwordSecret: {name: gone, key: password}}
        stages:
        """
            + stage("first", "inputs: {topics: [in]}, suspend: true")
            + stage("last", "inputs: {stages: [first]}");

    api.apply(name, refused);
    pipeline = new SimulatedPipeline(api, name, new Random(0));
    pipeline.soon(() -> {});
    pipeline.runFor(30);
    assertThat(pipeline.state().pipeline()).isEmpty();
    assertThat(replicas()).containsExactly(0, 1);

    api.apply(name, "suspend: true\n" + refused);
    pipeline.onEdited();
    pipeline.runFor(30);
    assertThat(replicas()).containsExactly(0, 0);

    edit(stages);
    pipeline.settle();
    assertThat(replicas()).containsExactly(1, 1);
    assertThat(api.events(name)).extracting(Event::getReason).doesNotContain("ChangeReverted");
  }

  private List<Integer> replicas() {
    return Stream.of("first", "last")
        .map(stage -> api.deployment(name + "-" + stage).getSpec().getReplicas())
        .toList();
  }

  private static String stage(String name, String fields) {
    return "  - {name: %s, type: custom, processor: {className: a.B}, replicas: 1, %s}\n"
        .formatted(name, fields);
  }

  private void start(String scenario, long seed, String stages) {
    name = scenario + seed;
    api.apply(name, KAFKA + stages);
    confirmGroups("");
    // The first numbers of a Random are alike for small seeds.
    pipeline = new SimulatedPipeline(api, name, new Random(new SplittableRandom(seed).nextLong()));
    pipeline.settle();
  }

  private void edit(String stages) {
    api.apply(name, KAFKA + stages);
    confirmGroups("@edit");
    pipeline.onEdited();
  }

  /** Skips the checks that would ask Kafka. */
  private void confirmGroups(String suffix) {
    var groups =
        Stream.of("first", "middle", "again", "last")
            .map(stage -> Incarnation.consumerGroup(MockApiServer.NAMESPACE, name, stage) + suffix)
            .collect(Collectors.joining(","));
    api.edit(
        name,
        "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}"
            .formatted(PipelineAnnotations.NEW_GROUP, groups));
  }
}
