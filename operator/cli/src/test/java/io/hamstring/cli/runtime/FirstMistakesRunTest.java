package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the last line that a run with {@code --once} prints after a typical first mistake. */
@Tag("nightly")
class FirstMistakesRunTest {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: orders}
      spec:
        kafka: {bootstrapServers: "kafka:9092", topics: {partitions: 1}}
        stages:
          - {name: first, inputs: {topics: [orders]}, %s}
      """;

  private static final String JAVA_STAGE =
      "type: custom, outputs: {topics: [checked]}, processor: {className: %s}";

  private static final String SQL_STAGE =
      "type: sql, config: {url: 'jdbc:postgresql://db/shop', statement: '%s'}";

  @TempDir private Path folder;

  @Test
  void classThatIsMisspelledOrNotOnTheClassPathIsNamed() throws IOException {
    var run = run(JAVA_STAGE.formatted("org.example.SlowCoppy"));

    assertThat(lastMessageOfFailed(run))
        .contains("org.example.SlowCoppy", "correct the name", "--classpath");
  }

  @Test
  void missingDependencyIsNamed() throws IOException {
    var source =
        Files.writeString(
            folder.resolve("Check.java"), "public class Check extends Rules {} class Rules {}");
    var classes = Files.createDirectory(folder.resolve("classes"));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
        .isZero();
    Files.delete(classes.resolve("Rules.class"));

    var run = run(JAVA_STAGE.formatted("Check"), "--classpath=" + classes);

    assertThat(lastMessageOfFailed(run)).contains("Rules", "--classpath 'DIR/*'");
  }

  @Test
  void misspelledColumnEndsTheRunWithTheDatabasesError() throws IOException {
    var run = runSql("INSERT INTO orders (customr) VALUES (:value.customer)");

    assertThat(lastMessageOfFailed(run))
        .contains("column \"customr\"")
        .doesNotContain("inspect its pods");
  }

  @Test
  void correctStatementSavesAllRowsOfEachTable() throws IOException {
    var run = runSql("INSERT INTO orders VALUES (:value.customer, :partition, :value.cents)");

    assertThat(run.code()).as(run.text()).isZero();
    var tables = folder.resolve("output/tables");
    assertThat(tables.toFile().list()).containsExactlyInAnyOrder("orders.jsonl", "Notes%2F1.jsonl");
    assertThat(Files.readAllLines(tables.resolve("orders.jsonl")))
        .hasSize(12)
        .isSorted()
        .contains("{\"customer\":\"zoë\",\"partition_number\":0,\"cents\":21}");
    assertThat(tables.resolve("Notes%2F1.jsonl"))
        .hasContent("{\"note\":[1, 2],\"at\":\"2026-01-01T00:00:00+00:00\"}");
  }

  private FinishedRun runSql(String statement) throws IOException {
    var schema =
        Files.writeString(
            folder.resolve("schema.sql"),
            """
            CREATE TABLE orders (customer text, partition_number integer, cents bigint);
            CREATE TABLE "Notes/1" AS SELECT E'[1,\\n2]'::json AS note,
              '2026-01-01 02:00+02'::timestamptz AS at;
            ALTER DATABASE postgres SET TimeZone = 'Asia/Tokyo';
            """);
    return run(SQL_STAGE.formatted(statement), "--postgres=" + schema);
  }

  private FinishedRun run(String stage, String... options) throws IOException {
    var orders =
        IntStream.range(10, 22)
            .mapToObj(cents -> "{\"customer\": \"zoë\", \"cents\": " + cents + "}")
            .toList();
    var input = Files.write(folder.resolve("orders.txt"), orders);
    return FinishedRun.of(
        Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE.formatted(stage)),
        Stream.concat(Stream.of(options), Stream.of("--input=" + input)).toArray(String[]::new));
  }

  private static String lastMessageOfFailed(FinishedRun run) {
    assertThat(run.code()).as(run.text()).isEqualTo(ExitStatus.FAILED.code());
    // A remedy follows its cause on indented lines.
    return List.of(run.text().split("\n(?! )")).getLast();
  }
}
