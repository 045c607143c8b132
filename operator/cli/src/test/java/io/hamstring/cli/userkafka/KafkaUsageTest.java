package io.hamstring.cli.userkafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.cli.userkafka.KafkaContents.Group;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.SpecResolver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaUsageTest {

  private static final TopicPartition IN = new TopicPartition("in", 0);
  private static final Group UNUSED = new Group(List.of(), Map.of());

  @TempDir private Path folder;

  private String spec =
      """
      kafka: {bootstrapServers: "kafka:9092", topics: {create: true}}
      stages:
        - {name: a, type: alerter, group: g, inputs: {topics: [in]}, outputs: {topics: [out]}}
      """;

  @Test
  void namesEachGroupAndTopic() throws IOException {
    var usage = usage(UNUSED);

    assertThat(usage.refusals()).isEmpty();
    assertThat(usage.lines())
        .containsExactly(
            "group       g: new; begins with the oldest records",
            "topic       in: read and written by --input; already has records, and gets those of"
                + " the file in addition",
            "topic       out: written; will be created",
            "topic       g-changelog-in: only if stage a keeps state");
  }

  @Test
  void aGroupWithMembersNeedsItsOwnConfirmation() throws IOException {
    var busy = new Group(List.of("billing\u001b[2J at 10.0.0.7"), Map.of());

    assertThat(usage(busy, "other").refusals())
        .singleElement()
        .asString()
        .contains("has members (billing\\x1b[2J at 10.0.0.7)", "--confirm-group g");
    assertThat(usage(busy, "g").refusals()).isEmpty();
  }

  @Test
  void offsetsAreOursOnlyIfNobodyHasMovedThemSinceTheLastRun() throws IOException {
    var left = new Group(List.of(), Map.of(IN, 5L));
    new OwnOffsets(folder, "another cluster").remember("g", left.offsets());
    assertThat(usage(left).refusals()).hasSize(1);

    new OwnOffsets(folder, "cluster").remember("g", left.offsets());

    assertThat(usage(left).refusals()).isEmpty();
    assertThat(usage(new Group(List.of(), Map.of(IN, 6L))).refusals()).hasSize(1);
  }

  @Test
  void aMissingTopicIsRefusedIfThePipelineCreatesNone() throws IOException {
    spec = spec.replace("create: true", "create: false");

    assertThat(usage(UNUSED).refusals()).singleElement().asString().contains("out does not exist");
  }

  @Test
  void aNewGroupMustNotReadOldRecordsBetweenStages() throws IOException {
    spec +=
        "  - {name: b, type: alerter, group: h, inputs: {topics: [out]}, outputs: {topics: [in]}}";
    spec = spec.replace("outputs: {topics: [out]}", "outputs: {topics: [end]}");
    var own = new Group(List.of(), Map.of(IN, 5L));
    new OwnOffsets(folder, "cluster").remember("g", own.offsets());

    assertThat(usage(UNUSED).refusals())
        .singleElement()
        .asString()
        .contains("topic in between stages", "spec.kafka.topics.prefix", "--confirm-group g");
    assertThat(usage(UNUSED, "g").refusals()).isEmpty();
    assertThat(usage(own).refusals()).isEmpty();
  }

  private KafkaUsage usage(Group group, String... confirmed) throws IOException {
    var resolution =
        SpecResolver.resolve(new YAMLMapper().readTree(spec), new PipelineIdentity("n", "p", ""));
    return new KafkaUsage(
        resolution.pipeline().orElseThrow(),
        new KafkaContents(Map.of(IN, 2L), Map.of(IN, 9L), Map.of("g", group, "h", UNUSED)),
        new OwnOffsets(folder, "cluster"),
        List.of("in"),
        List.of(confirmed));
  }
}
