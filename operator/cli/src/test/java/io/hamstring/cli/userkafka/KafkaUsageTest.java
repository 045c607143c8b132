package io.hamstring.cli.userkafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.cli.userkafka.KafkaContents.Group;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.SpecResolver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaUsageTest {

  private static final TopicPartition IN = new TopicPartition("in", 0);
  private static final Group UNUSED = new Group(List.of(), Map.of());
  private static final Objections NONE = new Objections(List.of(), List.of(), List.of());

  @TempDir private Path folder;

  private final Map<TopicPartition, Long> firstOffsets = new HashMap<>(Map.of(IN, 2L));
  private final Map<TopicPartition, Long> ends = new HashMap<>(Map.of(IN, 9L));

  private String spec =
      """
      kafka: {bootstrapServers: "kafka:9092", topics: {create: true}}
      stages:
        - {name: a, type: alerter, group: g, inputs: {topics: [in]}, outputs: {topics: [out]}}
      """;

  @Test
  void theGroupsToConfirmAreQuotedForAShell() {
    var objections = new Objections(List.of(), List.of(), List.of("plain", "Ada's $group"));

    assertThat(objections.advice())
        .last()
        .asString()
        .endsWith("--confirm-group plain --confirm-group 'Ada'\\''s $group'");
  }

  @Test
  void namesEachGroupAndTopic() throws IOException {
    var usage = usage(UNUSED);

    assertThat(usage.objections()).isEqualTo(NONE);
    assertThat(usage.lines())
        .containsExactly(
            "group       g: new; starts from the earliest offset",
            "topic       in: read and written by --input; already has records, and the input file"
                + " will be appended",
            "topic       out: written; will be created",
            "topic       g-changelog-in: used only if stage a is stateful");
  }

  @Test
  void aGroupWithMembersNeedsItsOwnConfirmation() throws IOException {
    var busy = new Group(List.of("billing\u001b[2J at 10.0.0.7"), Map.of());

    assertThat(usage(busy, "other").objections().refusals())
        .singleElement()
        .asString()
        .contains("has members (billing\\x1b[2J at 10.0.0.7)");
    assertAdvice(usage(busy, "other").objections());
    assertThat(usage(busy, "g").objections().refusals()).isEmpty();
  }

  @Test
  void offsetsAreOursOnlyIfNobodyHasMovedThemSinceTheLastRun() throws IOException {
    var left = new Group(List.of(), Map.of(IN, 5L));
    new OwnOffsets(folder, "another cluster").remember("g", left.offsets());
    assertThat(usage(left).objections().refusals()).hasSize(1);

    new OwnOffsets(folder, "cluster").remember("g", left.offsets());

    assertThat(usage(left).objections().refusals()).isEmpty();
    assertThat(usage(new Group(List.of(), Map.of(IN, 6L))).objections().refusals()).hasSize(1);
  }

  @Test
  void aMissingTopicIsRefusedIfThePipelineCreatesNone() throws IOException {
    spec = spec.replace("create: true", "create: false");

    assertThat(usage(UNUSED).objections().refusals())
        .singleElement()
        .asString()
        .contains("out does not exist");
  }

  @Test
  void aNewGroupMustNotReadOldRecordsBetweenStages() throws IOException {
    spec +=
        "  - {name: b, type: alerter, group: h, inputs: {topics: [out]}, outputs: {topics: [in]}}";
    spec = spec.replace("outputs: {topics: [out]}", "outputs: {topics: [end]}");
    var own = new Group(List.of(), Map.of(IN, 5L));
    new OwnOffsets(folder, "cluster").remember("g", own.offsets());

    assertThat(usage(UNUSED).objections().refusals())
        .singleElement()
        .asString()
        .contains("intermediate topic in contains");
    assertAdvice(usage(UNUSED).objections());
    assertThat(usage(UNUSED, "g").objections().refusals()).isEmpty();
    assertThat(usage(own).objections().refusals()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"out", "dead"})
  void aNewGroupIsWarnedOfRecordsInATopicThatItWrites(String topic) throws IOException {
    spec = spec.replace("group: g,", "group: g, onPoison: {deadLetterTopic: dead},");
    var partition = new TopicPartition(topic, 0);
    firstOffsets.put(partition, 4L);
    ends.put(partition, 4L);
    assertThat(usage(UNUSED).objections()).as("all records have expired").isEqualTo(NONE);

    ends.put(partition, 5L);
    var objections = usage(UNUSED).objections();

    assertThat(objections.refusals()).isEmpty();
    assertThat(objections.warnings())
        .singleElement()
        .asString()
        .contains("topic " + topic, "twice");
    assertAdvice(objections);
    assertThat(usage(UNUSED, "g").objections())
        .isEqualTo(new Objections(List.of(), objections.warnings(), List.of()));

    var own = new Group(List.of(), Map.of(IN, 5L));
    new OwnOffsets(folder, "cluster").remember("g", own.offsets());
    assertThat(usage(own).objections()).as("a second run").isEqualTo(NONE);
  }

  @Test
  void theConfirmationIncludesEachGroupThatTheOperatorWouldHold() throws IOException {
    spec +=
        "  - {name: b, type: alerter, group: h, inputs: {topics: [out]}, outputs: {topics: [end]}}";
    firstOffsets.put(new TopicPartition("end", 0), 0L);
    ends.put(new TopicPartition("end", 0), 3L);

    var objections = usage(UNUSED).objections();

    assertThat(objections.groupsToConfirm()).containsExactly("g", "h");
    assertThat(objections.warnings()).anyMatch(warning -> warning.startsWith("stage a "));
    assertThat(usage(UNUSED, "h").objections().groupsToConfirm()).containsExactly("g");
    assertThat(usage(UNUSED, "g", "h").objections().groupsToConfirm()).isEmpty();

    ends.put(IN, 2L);
    assertThat(usage(UNUSED).objections().groupsToConfirm()).as("no input").containsExactly("h");
  }

  @Test
  void aMissingLookupTableIsRefusedAlthoughTopicsAreCreated() throws IOException {
    spec =
        spec.replace(
            "type: alerter",
            "type: custom, processor: {className: a.B}, lookupTables: [{name: t}]");

    assertThat(usage(UNUSED).lines())
        .contains("topic       t: read as a lookup table; does not exist");
    assertThat(usage(UNUSED).objections().refusals())
        .singleElement()
        .asString()
        .contains("the topic t of a lookup table does not exist");

    firstOffsets.put(new TopicPartition("t", 0), 0L);
    ends.put(new TopicPartition("t", 0), 3L);
    assertThat(usage(UNUSED).objections()).isEqualTo(NONE);
  }

  private static void assertAdvice(Objections objections) {
    assertThat(String.join("\n", objections.advice()))
        .containsSubsequence(
            "to a file",
            "spec.kafka.topics.prefix",
            "outputs.topics",
            "onPoison.deadLetterTopic",
            "--confirm-group g");
  }

  private KafkaUsage usage(Group group, String... confirmed) throws IOException {
    var resolution =
        SpecResolver.resolve(new YAMLMapper().readTree(spec), new PipelineIdentity("n", "p", ""));
    return new KafkaUsage(
        resolution.pipeline().orElseThrow(),
        new KafkaContents(firstOffsets, ends, Map.of("g", group, "h", UNUSED)),
        new OwnOffsets(folder, "cluster"),
        List.of("in"),
        List.of(confirmed));
  }
}
