package io.hamstring.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class ExceptionGroupsTest {

  private final ExceptionGroups groups = new ExceptionGroups();

  @Test
  void reasonsWithAnIdHideNoFrequentException() {
    IntStream.range(0, 30).forEach(i -> add("Early"));
    IntStream.range(0, 5_000).forEach(i -> add("order " + i));
    IntStream.range(0, 40).forEach(i -> add("Late"));

    assertThat(groups.lines())
        .startsWith("Late", "  count        at least 40")
        .containsSequence("Early", "  count        30")
        .endsWith("Not in these 50 groups: 4952")
        .filteredOn(line -> line.startsWith("  count"))
        .hasSize(50);
  }

  @Test
  void aLongTextIsCutBetweenCharacters() {
    add("x" + "😀".repeat(9_000));

    assertThat(groups.lines()).startsWith("x" + "😀".repeat(499) + "...");
  }

  @Test
  void aGroupListsItsMostFrequentMessages() {
    IntStream.range(0, 4).forEach(i -> add("KeyError", "'customer'"));
    IntStream.range(0, 300).forEach(i -> add("KeyError", "'cents'"));
    add("rejected", "no amount");
    add("rejected", "no amount");

    assertThat(groups.lines())
        .startsWith(
            "KeyError",
            "  count        304",
            "  messages     300 times: 'cents'",
            "               4 times: 'customer'")
        .as("the example shows the only message")
        .noneMatch(line -> line.contains("times: no amount"));
  }

  @Test
  void messagesWithAnIdHideNoFrequentOne() {
    add("rejected", "early");
    add("rejected", "early");
    IntStream.range(0, 20_000).forEach(i -> add("rejected", "order " + i));
    IntStream.range(0, 20_000).forEach(i -> add("rejected", i % 100 == 0 ? "rare" : "item " + i));

    assertThat(groups.lines())
        .startsWith(
            "rejected",
            "  count        40002",
            "  messages     at least 200 times: rare",
            "               2 times: early")
        .contains("               up to 39797 more");
  }

  private void add(String exception) {
    add(exception, "");
  }

  private void add(String exception, String message) {
    var record = new ConsumerRecord<byte[], byte[]>("dead", 0, 0, null, null);
    record.headers().add("hamstring-dead-letter-exception", exception.getBytes(UTF_8));
    record.headers().add("hamstring-dead-letter-message", message.getBytes(UTF_8));
    groups.add(new DeadLetter(record));
  }
}
