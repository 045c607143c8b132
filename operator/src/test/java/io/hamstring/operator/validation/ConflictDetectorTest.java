package io.hamstring.operator.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.ClusterIds;
import io.hamstring.operator.telemetry.ClusterIds.Answer;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConflictDetectorTest {

  private final Map<String, HamstringPipeline> stored = new HashMap<>();
  private final Map<String, Set<String>> ofEarlierWorkers = new HashMap<>();
  private final List<String> retried = new ArrayList<>();
  private final Map<String, String> polledIds = new HashMap<>();
  private final Map<String, Answer> answers = new HashMap<>();
  private final ClusterIds clusterIds =
      new ClusterIds() {
        @Override
        public Optional<String> ofRunning(PipelineKey pipeline) {
          return Optional.ofNullable(polledIds.get(pipeline.namespace()));
        }

        @Override
        public Answer ask(Pipeline pipeline) {
          return answers.getOrDefault(pipeline.namespace(), Answer.unknown("no route"));
        }

        @Override
        public void forget(PipelineKey pipeline) {
          answers.remove(pipeline.namespace());
        }
      };
  private final Set<String> visited = new HashSet<>();
  private final StoredNames index =
      new StoredNames(
          new NameIndex(),
          key -> {
            visited.add(key.namespace());
            return Optional.ofNullable(stored.get(key.namespace()));
          });
  private final ConflictDetector detector =
      new ConflictDetector(
          () -> stored.values().stream(),
          index,
          key -> retried.add(key.namespace()),
          clusterIds,
          resource ->
              ofEarlierWorkers.getOrDefault(resource.getMetadata().getNamespace(), Set.of()));

  /** All pipelines use the same consumer groups. The uid is also the day of the creation. */
  private void store(String namespace, String uid) {
    var resource = TestSpecs.sample("dns-pipeline");
    resource.getMetadata().setNamespace(namespace);
    resource.getMetadata().setUid(uid);
    resource.getMetadata().setCreationTimestamp("2026-01-0" + uid + "T00:00:00Z");
    resource.getSpec().kafka.bootstrapServers = "kafka.example.com:9092";
    stored.put(namespace, resource);
    index.onChanged(ManagedPipelines.keyOf(resource));
  }

  private void storeWithOwnNames(String namespace) {
    var resource = TestSpecs.sample("minimal-pipeline");
    resource.getMetadata().setNamespace(namespace);
    resource.getMetadata().setName(namespace);
    resource.getSpec().stages.forEach(stage -> stage.group = namespace + stage.name);
    stored.put(namespace, resource);
    index.onChanged(ManagedPipelines.keyOf(resource));
  }

  @Test
  void claimVisitsOnlyPipelinesWithItsNames() {
    storeWithOwnNames("stranger");
    store("older", "1");
    assertThat(claim("older")).isEmpty();
    visited.clear();
    store("newer", "2");

    assertThat(claim("newer")).isPresent();
    assertThat(visited).containsExactlyInAnyOrder("older", "newer");
  }

  @Test
  void workersFromBeforeARestartKeepTheirNamesUntilTheyEnd() {
    storeWithOwnNames("renamed");
    store("newer", "2");
    ofEarlierWorkers.put("renamed", StoredNames.namesIn(stored.get("newer")));
    assertThat(claim("newer")).isPresent();

    ofEarlierWorkers.clear();

    assertThat(claim("newer")).isEmpty();
  }

  private HamstringPipeline storeMonitored(String namespace, String topics) {
    var resource =
        new KubernetesSerialization()
            .unmarshal(
                """
                metadata: {name: dns, namespace: %s, uid: %<s, generation: 1}
                spec:
                  kafka: {bootstrapServers: 'kafka.example.com:9092', topics: {%s}}
                  monitoring: {clickhouse: {url: 'http://clickhouse:8123'}}
                  stages: [{name: alerter, type: alerter, inputs: {topics: [in]}}]
                """
                    .formatted(namespace, topics),
                HamstringPipeline.class);
    stored.put(namespace, resource);
    index.onChanged(ManagedPipelines.keyOf(resource));
    return resource;
  }

  @Test
  void secondPipelineWithTheSameMonitoringTopicsNeedsAPrefix() {
    storeMonitored("first", "");
    storeMonitored("second", "");

    assertThat(claim("first")).isEmpty();
    assertThat(claim("second").orElseThrow())
        .contains("topic clickhouse_alerts")
        .endsWith("or set spec.kafka.topics.prefix");

    storeMonitored("second", "prefix: second.");
    assertThat(claim("second")).isEmpty();
  }

  @Test
  void pipelinesThatAlreadyShareMonitoringTopicsKeepThem() {
    for (var namespace : List.of("first", "second")) {
      var resource = storeMonitored(namespace, "");
      resource.setStatus(new HamstringPipelineStatus());
      resource.getStatus().memory =
          Mappers.JSON.valueToTree(Map.of("applied", AppliedSpec.of(resource))).toString();
    }

    assertThat(claim("second")).isEmpty();
    assertThat(claim("first")).isEmpty();
  }

  private Optional<String> claim(String namespace) {
    var resource = stored.get(namespace);
    return detector.claim(resource, SpecResolver.resolve(resource).pipeline().orElseThrow());
  }

  /** The informer reports an update if it missed the deletion. */
  @Test
  void recreatedPipelineReleasesItsNames() {
    store("older", "1");
    store("newer", "2");
    assertThat(claim("older")).isEmpty();
    assertThat(claim("newer")).isPresent();

    store("older", "3");
    detector.forget(ManagedPipelines.keyOf(stored.get("older")));

    assertThat(retried).containsExactly("newer");
    assertThat(claim("newer")).isEmpty();
  }

  @Test
  void olderOfTwoNewPipelinesWinsInAnyOrder() {
    store("older", "1");
    store("newer", "2");

    assertThat(claim("newer").orElseThrow())
        .contains("already used by a pipeline in another namespace")
        .doesNotContain("older/");
    assertThat(claim("older")).isEmpty();
  }

  @Test
  void pipelineThatIsNotAppliedBlocksNobody() {
    store("older", "1");
    store("newer", "2");
    claim("newer");
    var older = stored.get("older");

    detector.onReconciled(older, Optional.empty());

    assertThat(retried).containsExactly("newer");
    assertThat(claim("newer")).isEmpty();
    assertThat(claim("older").orElseThrow()).contains("already used by");
  }

  /** The older pipeline runs, and the newer one has its names at another port. */
  private void storeTwoWithDifferentPorts() {
    store("older", "1");
    store("newer", "2");
    stored.get("newer").getSpec().kafka.bootstrapServers = "kafka.example.com:9093";
    assertThat(claim("older")).as("the first one needs no cluster ID").isEmpty();
  }

  private void answer(String namespace, String id, int secondsAgo) {
    answers.put(namespace, new Answer(id, Duration.ofSeconds(secondsAgo), null));
  }

  @Test
  void anotherAddressOfTheSameClusterIsAConflict() {
    storeTwoWithDifferentPorts();
    polledIds.put("older", "one");
    answer("newer", "one", 0);

    assertThat(claim("newer").orElseThrow())
        .contains("in Kafka cluster one is already used by a pipeline in another namespace");
  }

  @Test
  void anotherClusterHasItsOwnNames() {
    storeTwoWithDifferentPorts();
    polledIds.put("older", "one");
    answer("newer", "two", 0);

    assertThat(claim("newer")).isEmpty();
  }

  @Test
  void pipelineWaitsUntilItsOwnClusterAnswers() {
    storeTwoWithDifferentPorts();
    polledIds.put("older", "one");

    assertThatExceptionOfType(ClaimUndecidedException.class)
        .isThrownBy(() -> claim("newer"))
        .withMessageContainingAll("spec.kafka.bootstrapServers: no route", "another namespace")
        .withMessageNotContaining("older/");
  }

  @Test
  void silentClusterOfANeighbourDelaysOnlyForSeconds() {
    storeTwoWithDifferentPorts();
    answer("newer", "one", 14);
    assertThatExceptionOfType(ClaimUndecidedException.class).isThrownBy(() -> claim("newer"));

    answer("newer", "one", 15);
    assertThat(claim("newer")).isEmpty();
  }

  @Test
  void pipelineThatAlreadySharesItsNamesMayChangeItsAddress() {
    storeTwoWithDifferentPorts();
    answer("newer", "one", 15);
    claim("newer");
    polledIds.putAll(Map.of("older", "one", "newer", "one"));

    stored.get("newer").getSpec().kafka.bootstrapServers = "kafka.example.com:9094";
    answer("newer", "one", 0);

    assertThat(claim("newer")).isEmpty();
  }

  /** What the pipeline of this namespace learns about a topic between the stages of the sample. */
  private Claim claimFor(String namespace, String clusterId, boolean hasAllPipelines) {
    var sample = SpecResolver.resolve(TestSpecs.sample("dns-pipeline")).pipeline().orElseThrow();
    return new TopicClaimFinder(detector, clusterIds, () -> hasAllPipelines)
        .ofOthers(
            new PipelineKey(namespace, sample.name()),
            sample.stages().get(0).outputTopics().get(0),
            clusterId);
  }

  @Test
  void topicIsFreeOnlyIfAllItsClaimantsAreKnownToBeElsewhere() {
    assertThat(claimFor("reader", "one", false)).isEqualTo(Claim.UNKNOWN);
    assertThat(claimFor("reader", "one", true)).isEqualTo(Claim.NONE);

    store("owner", "1");
    assertThat(claimFor("reader", "one", true)).as("not reconciled").isEqualTo(Claim.UNKNOWN);

    claim("owner");
    polledIds.put("owner", "one");
    assertThat(claimFor("reader", "one", true)).isEqualTo(Claim.CLAIMED);
    assertThat(claimFor("reader", null, true)).isEqualTo(Claim.UNKNOWN);
    assertThat(claimFor("reader", "two", true)).isEqualTo(Claim.NONE);
  }

  @Test
  void refusedCopyDoesNotKeepTheOwnerFromGrowingItsTopic() {
    store("owner", "1");
    store("copy", "2");
    claim("owner");
    claim("copy");
    detector.onReconciled(stored.get("copy"), Optional.empty());

    assertThat(claimFor("owner", "one", true)).isEqualTo(Claim.NONE);
  }
}
