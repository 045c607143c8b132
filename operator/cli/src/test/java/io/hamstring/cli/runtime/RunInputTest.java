package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.cli.runtime.RunInput.CheckedFile;
import io.hamstring.cli.traffic.CheckedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunInputTest {

  @TempDir private Path folder;

  @Test
  void topicsTakeTurnsAndKeepTheOrderOfTheirFiles() throws IOException {
    var input =
        input(file("payments", "1", "2", "3"), file("refunds", "x", "y"), file("payments", "4"));

    try (var records = input.records(List.of())) {
      assertThat(records.map(one -> one.topic().charAt(0) + new String(one.value(), UTF_8)))
          .containsExactly("p1", "rx", "p2", "p3", "ry", "p4");
    }
    assertThat(input.count()).contains(6L);
    assertThat(input.notes()).isEmpty();
  }

  @Test
  void oneFileWithoutATopicIsForTheFirst() throws IOException {
    var input = input(file(null, "1"));

    assertThat(input.topics()).containsExactly("payments");
    assertThat(input.notes())
        .containsExactly("no file for refunds; add one with --input refunds=FILE");
  }

  @Test
  void anOwnStageGetsLinesOfZeekAndDnsmasqUnchanged() throws IOException {
    var inputs = Path.of("../../worker-image/dns-stages/src/test/resources/dns-inputs-3");
    var lines = new ArrayList<>(Files.readAllLines(inputs.resolve("own-stage-zeek-conn.txt")));
    lines.add("dnsmasq[7]: query[A] a.de from 10.9.8.7");
    var input = input(file("payments", lines.toArray(String[]::new)));

    try (var records = input.records(List.of())) {
      assertThat(records.map(one -> new String(one.value(), UTF_8))).isEqualTo(lines);
    }
    assertThat(input.count()).contains(4L);
  }

  @Test
  void recordsWithoutAKeyShareAPartition() throws IOException {
    var file = file(null, "{\"value\": 1}", "{\"key\": \"a\", \"value\": 2}", "{\"value\": 3}");

    try (var records =
        new RunInput(List.of(file), InputFormat.RECORDS, List.of("in")).records(List.of())) {
      assertThat(records.map(ProducerRecord::partition)).containsExactly(0, null, 0);
    }
  }

  @Test
  void severalFilesNeedTheirTopics() {
    assertThatThrownBy(() -> input(file(null, "1"), file(null, "x")))
        .hasMessageContaining("requires a topic")
        .hasMessageContaining("payments, refunds");
  }

  @Test
  void recordsThatAreReadAsLinesGetANote() throws IOException {
    var input = input(file("payments", "{\"key\": \"a\", \"value\": 1}"), file("refunds", "x"));

    assertThat(input.notes()).singleElement().asString().endsWith("add --input-format records");
  }

  @Test
  void aPathMayContainAnEqualsSign() {
    var converter = new InputFile.Converter();

    assertThat(converter.convert("logs/day=1/a"))
        .isEqualTo(new InputFile(null, Path.of("logs/day=1/a")));
    assertThat(converter.convert("in=day=1/a")).isEqualTo(new InputFile("in", Path.of("day=1/a")));
  }

  private static RunInput input(CheckedFile... files) throws IOException {
    return new RunInput(List.of(files), InputFormat.LINES, List.of("payments", "refunds"));
  }

  private CheckedFile file(String topic, String... lines) throws IOException {
    var path = Files.write(Files.createTempFile(folder, "input", ".txt"), List.of(lines));
    return new CheckedFile(new InputFile(topic, path), CheckedLog.of(path, List.of()), true);
  }
}
