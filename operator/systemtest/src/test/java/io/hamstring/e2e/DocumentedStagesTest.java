package io.hamstring.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.time.TimeStageProvider;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles stages as the manual prints them, and checks what it says about their results. */
class DocumentedStagesTest {

  private static final Pattern EXPIRY_ROW =
      Pattern.compile("(?m)^\\| ([\\d-]+) ([\\d:]+) \\| (\\d+) \\|");

  @TempDir private Path folder;

  @Test
  void duplicatesAreDroppedAcrossARestartUntilTheirIdExpires() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state-recipes.md"));
    var section = page.substring(page.indexOf("## Deduplication"));
    var stage = StageTestDriver.withState(stateful(section, "Deduplicate"));
    var noon = Instant.parse("2026-03-01T12:00:00Z");

    stage.process(List.of(stage.record("a", "first", noon)));
    stage.restart();
    var result =
        stage.process(
            List.of(
                stage.record("a", "again", noon.plusSeconds(3_599)),
                stage.record("b", "other", noon.plusSeconds(3_599)),
                stage.record("a", "later", noon.plusSeconds(3_601))));

    assertThat(result.outputs()).map(output -> output.text()).containsExactly("other", "later");
  }

  @Test
  void aTombstoneIsNeitherADuplicateNorTheFirstOccurrence() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state-recipes.md"));
    var section = page.substring(page.indexOf("## Deduplication"));
    var stage = StageTestDriver.withState(stateful(section, "Deduplicate"));

    var result =
        stage.process(
            List.of(stage.record("a", null), stage.record("a", "first"), stage.record("a", null)));

    assertThat(result.outputs()).map(output -> output.text()).containsExactly(null, "first", null);
  }

  @Test
  void theJoinStoresAndEmitsOnlyJsonObjects() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state-recipes.md"));
    var stage =
        StageTestDriver.withState(
            stateful(page.substring(page.indexOf("## Lookup joins")), "AddCustomer"));
    var merge =
        firstStage(Files.readString(Pages.MANUAL.resolve("state.md")), "### Merge two topics");
    var customers = merge.input("customers");
    var orders = merge.input("orders");
    pass(customers, customers.record("ada", json("ada")), stage);

    var invalid = new ArrayList<InputRecord>();
    for (var source : List.of("orders", "customers")) {
      var headers = List.of(new RecordHeader("source", source.getBytes(StandardCharsets.UTF_8)));
      for (var value : List.of("null", "", "ada,12", "[{}]", "\"{}\"", "{} {}")) {
        invalid.add(stage.record("ada", value, Instant.EPOCH, headers));
      }
      invalid.add(stage.record(null, "{}", Instant.EPOCH, headers));
    }
    invalid.add(stage.record("ada", "{}"));
    var result = stage.process(invalid);

    assertThat(result.outputs()).isEmpty();
    assertThat(result.rejectedRecords()).hasSameSizeAs(invalid);
    assertThat(pass(orders, orders.record(null, order(1, "ada")), stage))
        .containsExactly(full(1, "ada"));
    assertThat(pass(customers, customers.record("ada", null), stage)).isEmpty();
    assertThat(pass(orders, orders.record(null, order(2, "ada")), stage)).as("deleted").isEmpty();
  }

  @Test
  void countsExpireAsTheTableShows() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state.md"));
    var stage = StageTestDriver.withState(stateful(page, "Count"));
    var rows = EXPIRY_ROW.matcher(page).results().toList();

    assertThat(rows).isNotEmpty();
    for (var row : rows) {
      var time = Instant.parse(row.group(1) + "T" + row.group(2) + ":00Z");
      var result = stage.process(List.of(stage.record("key", "value", time)));
      assertThat(result.outputs().get(0).text()).as(row.group()).isEqualTo(row.group(3));
    }
  }

  @Test
  void ordersWaitForTheirCustomerAcrossARestartAndAReplay() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state-recipes.md"));
    var merge =
        firstStage(Files.readString(Pages.MANUAL.resolve("state.md")), "### Merge two topics");
    var orders = merge.input("orders");
    var customers = merge.input("customers");
    var replay = merge.input("invalid-inputs");
    var stage =
        StageTestDriver.withState(
            stateful(page.substring(page.indexOf("## Lookup joins")), "AddCustomer"));

    for (int order = 1; order <= 11; order++) {
      assertThat(pass(orders, orders.record(null, order(order, "ada")), stage)).isEmpty();
    }
    assertThat(pass(orders, orders.record("ada", null), stage)).isEmpty();
    assertThat(pass(orders, orders.record(null, order(12, "ada/2")), stage)).isEmpty();
    stage.restart();

    assertThat(pass(replay, replay.replayedRecord("customers", "ada", json("old")), stage))
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, 11).mapToObj(order -> full(order, "old")).toList());
    assertThat(pass(customers, customers.record("ada", json("new")), stage)).isEmpty();
    assertThat(pass(replay, replay.replayedRecord("orders", null, order(13, "ada")), stage))
        .containsExactly(full(13, "new"));
    assertThat(stage.store().size()).as("ada, and the order of another customer").isEqualTo(2);
  }

  @Test
  void paymentsGetTheCategoriesThatTheFeedingStageWrites() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/lookup-tables.md"));
    var recipe = page.substring(page.indexOf("## Feed a table"));
    var feed = StageTestDriver.of((RecordProcessor) compileFirstExample(recipe, "FeedMerchants"));
    var stage = StageTestDriver.of((RecordProcessor) compileFirstExample(page, "Categorize"));
    var key = "{\"id\": \"m-1\"}";
    var unavailable = "{\"category\": \"__debezium_unavailable_value\"}";

    var rows =
        feed.process(
                List.of(
                    feed.record(key, change("c", "{\"category\": \"books\"}")),
                    feed.record(key, change("u", unavailable)),
                    feed.record(key, change("u", "{\"category\": null}")),
                    feed.record(key, change("d", "null")),
                    feed.record(key, null)))
            .outputs();
    assertThat(rows).map(row -> row.text()).containsExactly("books", null, null, null);
    var unusable =
        feed.process(
            List.of(
                feed.record(key, "{\"id\": \"m-1\", \"category\": \"books\"}"),
                feed.record(null, change("t", "null")),
                feed.record(null, change("c", "{\"category\": \"books\"}")),
                feed.record("{\"code\": 1}", change("c", "{\"category\": \"books\"}")),
                feed.record(key, change("c", unavailable))));
    assertThat(unusable.outputs()).isEmpty();
    assertThat(unusable.rejectedRecords())
        .satisfiesExactly(
            flattened -> assertThat(flattened.reason()).contains("ExtractNewRecordState"),
            truncation -> assertThat(truncation.reason()).contains("TRUNCATE"),
            keyless -> assertThat(keyless.reason()).contains("primary key"),
            otherKey -> assertThat(otherKey.reason()).contains("primary key"),
            changedKey -> assertThat(changedKey.reason()).contains("REPLICA IDENTITY FULL"));
    stage.putRow(
        "merchants", new String(rows.get(0).key(), StandardCharsets.UTF_8), rows.get(0).text());
    var result = stage.process("m-1,20", "m-2,5");

    assertThat(result.outputs()).map(output -> output.text()).containsExactly("m-1,20,books");
    assertThat(result.rejectedRecords()).hasSize(1);
  }

  @Test
  void theBurstPipelineTakesKeyAndTimeFromThePayment() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state-recipes.md"));
    var byCard = firstStage(page, "## More than N events").input("payments");
    var payment = "{\"card\": \"41\", \"at\": \"1970-01-01T00:00:07Z\"}";

    var sent = byCard.process(payment).outputs().getFirst();

    assertThat(sent.key()).asString(StandardCharsets.UTF_8).isEqualTo("41");
    assertThat(sent.timestamp()).isEqualTo(7_000);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theLastOutputOfEachKeyIsItsNewestValueInAnyOrder(long seed) throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state-recipes.md"));
    var stage =
        StageTestDriver.withState(
            stateful(page.substring(page.indexOf("## Latest value per key")), "Latest"));
    var seconds = new ArrayList<>(IntStream.range(0, 90).boxed().toList());
    Collections.shuffle(seconds, new Random(seed));
    var latest = new HashMap<String, String>();

    for (int second : seconds) {
      var value = second % 4 == 0 ? null : "value " + second;
      var record = stage.record("key " + second % 3, value, Instant.ofEpochSecond(second));
      for (var output : stage.process(List.of(record)).outputs()) {
        latest.compute(new String(output.key(), StandardCharsets.UTF_8), (_, _) -> output.text());
      }
      stage.restart();
    }

    assertThat(latest).isEqualTo(Map.of("key 0", "value 87", "key 2", "value 89"));
  }

  @Test
  void theStageWithAConfigReadsTheSettingOfThePage() throws Exception {
    record Stage(String name, Map<String, Object> config) {}
    var page = Files.readString(Path.of("../../operator/docs/writing-stages.md"));
    var section = page.substring(page.indexOf("## Configuration and lifecycle"));
    var yaml = section.split("```yaml\n", 2)[1].split("```", 2)[0];
    var config = new YAMLMapper().readValue(yaml, Stage[].class)[0].config();
    var processor = (RecordProcessor) compileFirstExample(section, "DropLarge");
    var largest = "x".repeat(10_000);

    var result = StageTestDriver.of(processor, config).process(largest, largest + "x");

    assertThat(result.outputs()).map(output -> output.text()).containsExactly(largest);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StageTestDriver.of(processor, Map.of()))
        .withMessageContaining("config.maxBytes");
  }

  /** The built-in stage at the start of a section's pipeline, which must be valid. */
  private static StageTestDriver<?> firstStage(String page, String heading) {
    var head =
        """
        metadata: {name: shop, namespace: shop}
        spec:
          kafka: {bootstrapServers: "kafka:9092"}
        """;
    var section = page.substring(page.indexOf(heading));
    var stages = section.split("```yaml\n", 2)[1].split("```", 2)[0];
    var resolved =
        SpecResolver.resolve(
            new KubernetesSerialization()
                .unmarshal(head + stages.indent(2), HamstringPipeline.class));
    assertThat(resolved.problems()).isEmpty();
    var stage = resolved.pipeline().orElseThrow().stages().getFirst().settings().stage();
    return StageTestDriver.inContext(
        new TimeStageProvider().create(stage, null),
        new StageContext(stage.name(), stage.outputTopics(_ -> true), stage.config()));
  }

  /** Passes a record through two stages, and returns the outputs of the second. */
  private static List<String> pass(
      StageTestDriver<?> first, InputRecord record, StageTestDriver<?> second) throws Exception {
    var sent = first.process(List.of(record)).outputs().get(0);
    var key = new String(sent.key(), StandardCharsets.UTF_8);
    var result =
        second.process(List.of(second.record(key, sent.text(), Instant.EPOCH, sent.headers())));
    assertThat(result.rejectedRecords()).isEmpty();
    return result.outputs().stream().map(output -> output.text()).toList();
  }

  private static String full(int order, String customer) {
    return "{\"order\": %s, \"customer\": %s}".formatted(order(order, "ada"), json(customer));
  }

  private static String order(int id, String customer) {
    return "{\"id\": %d, \"customerId\": \"%s\"}".formatted(id, customer);
  }

  private static String json(Object id) {
    return "{\"id\": \"%s\"}".formatted(id);
  }

  private StatefulRecordProcessor stateful(String page, String name) throws Exception {
    return (StatefulRecordProcessor) compileFirstExample(page, name);
  }

  private Object compileFirstExample(String page, String name) throws Exception {
    return ExampleStages.compileFirst(page, name, folder);
  }

  private static String change(String operation, String after) {
    return "{\"op\": \"%s\", \"source\": {}, \"after\": %s}".formatted(operation, after);
  }
}
