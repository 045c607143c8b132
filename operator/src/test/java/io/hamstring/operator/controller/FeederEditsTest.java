package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.ReservedPodNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Edits a pipeline whose {@code enrich} stage reads a table that the {@code feed} stage writes. */
@Tag("slow")
class FeederEditsTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(30)).ignoreExceptions();

  private static final String GROUP =
      Incarnation.consumerGroup(MockApiServer.NAMESPACE, "p", "feed");
  private static final String FEED =
      stage("name: feed, inputs: {topics: [changes]}, outputs: {topics: [merchants]}");
  private static final String WITHOUT_TABLE = stage("name: enrich, inputs: {topics: [payments]}");
  private static final String ENRICH =
      stage("name: enrich, inputs: {topics: [payments]}, lookupTables: [{name: merchants}]");

  private final MockApiServer api = new MockApiServer();
  private HamstringOperator operator =
      HamstringOperator.start(api.client, MockApiServer.settings());

  @AfterEach
  void stop() {
    operator.close();
    api.close();
  }

  @Test
  void runningWorkersGetEachChangeOfTheFeederWithoutARollout() {
    apply(ENRICH, FEED);
    var template = api.deployment("p-enrich").getSpec().getTemplate();
    assertThat(feeders()).containsExactly(feeder(GROUP, "changes"));

    apply(ENRICH, FEED.replace("changes", "events"));
    assertThat(feeders()).containsExactly(feeder(GROUP, "events"));

    api.edit("p", "{\"metadata\": {\"annotations\": {\"hamstring.io/new-group\": \"other\"}}}");
    apply(ENRICH, FEED.replace("[changes]}", "[updates]}, group: other"));
    assertThat(feeders()).containsExactly(feeder("other", "updates"));

    apply(ENRICH);
    assertThat(feeders()).isEmpty();
    assertThat(api.deployment("p-enrich").getSpec().getTemplate()).isEqualTo(template);
  }

  @Test
  void oldWorkersKeepTheFeederOfARemovedTableUntilTheyCannotReturn() {
    apply(ENRICH, FEED);
    api.pod("p-enrich", "p-enrich-old", 1);
    api.ready("p-enrich-old");
    api.rollOut("p-enrich", 1);
    EVENTUALLY.untilAsserted(() -> assertThat(api.workers("p")).isEqualTo("1/1"));
    EVENTUALLY.untilAsserted(() -> assertThat(entries()).doesNotContainKey("memory"));

    apply(WITHOUT_TABLE, FEED);
    assertThat(feeders()).containsExactly(feeder(GROUP, "changes"));

    operator.close();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    apply(WITHOUT_TABLE);
    assertThat(feeders()).containsExactly(feeder(GROUP, "changes"));

    api.client.pods().inNamespace(MockApiServer.NAMESPACE).withName("p-enrich-old").delete();
    var template = api.deployment("p-enrich").getSpec().getTemplate().getMetadata();
    api.edit(
        "p",
        "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}"
            .formatted(PipelineAnnotations.TRUST_VERSION, ReservedPodNames.templateOf(template)));
    EVENTUALLY.untilAsserted(() -> assertThat(feeders()).isEmpty());
  }

  @Test
  void aDrainingStageDoesNotWaitForAFeederThatWasRemovedWithIt() {
    var parse = stage("name: parse, inputs: {topics: [raw]}, outputs: {topics: [payments]}");
    api.apply("p", spec(ENRICH, FEED, parse));
    EVENTUALLY.untilAsserted(() -> assertThat(feeders()).hasSize(1));
    var others = entries();
    others.remove(Feeder.ENTRY);

    apply(parse);

    EVENTUALLY.untilAsserted(() -> assertThat(api.deployment("p-feed")).isNull());
    assertThat(api.deployment("p-enrich")).isNotNull();
    assertThat(feeders()).isEmpty();
    assertThat(entries()).containsAllEntriesOf(others);
  }

  private static String stage(String fields) {
    return "{type: custom, processor: {className: a.B}, replicas: 1, " + fields + "}";
  }

  /** No Kafka client can be created for this protocol, so each poll ends at once. */
  private static String spec(String... stages) {
    return """
        kafka: {bootstrapServers: '127.0.0.1:1', tls: {}, consumerConfig: {ssl.protocol: none}}
        stages: [%s]
        """
        .formatted(String.join(", ", stages));
  }

  private static Feeder feeder(String group, String input) {
    return new Feeder("feed", group, List.of(input), "merchants");
  }

  private void apply(String... stages) {
    api.apply("p", spec(stages));
    var generation = api.pipeline("p").getMetadata().getGeneration();
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.pipeline("p").getStatus().observedGeneration).isEqualTo(generation));
    assertThat(api.condition("p", "SpecValid"))
        .as(api.full("p", "SpecValid").message)
        .startsWith("True");
  }

  private Map<String, String> entries() {
    var maps = api.client.configMaps().inNamespace(MockApiServer.NAMESPACE);
    return maps.withName("p-enrich.rollout").get().getData();
  }

  private List<Feeder> feeders() {
    return Feeder.parse(entries().get(Feeder.ENTRY)).orElseThrow();
  }
}
