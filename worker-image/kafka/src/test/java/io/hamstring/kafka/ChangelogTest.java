package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.ChangelogTopics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** State stores of the library on a real broker. */
@Tag("slow")
@ExtendWith(SharedKafkaExtension.class)
class ChangelogTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir private Path folder;
  private TestKafka kafka;
  private String input;
  private String output;
  private String group;

  @BeforeEach
  void createTopics(TestKafka shared) {
    kafka = shared;
    input = kafka.createTopic(2);
    output = kafka.createTopic(1);
    group = "count-" + input;
  }

  @Test
  void countsContinueAfterARestartAndInAddedPartitions() throws IOException {
    kafka.write(input, 0, "a", "a");
    kafka.write(input, 1, "b");
    countUntil(3);
    kafka.addPartitions(input, 3);
    kafka.write(input, 0, "a");
    kafka.write(input, 1, "b");
    kafka.write(input, 2, "c");
    countUntil(6);

    assertThat(kafka.values(output))
        .containsExactlyInAnyOrder("a=1", "a=2", "a=3", "b=1", "b=2", "c=1");
  }

  @Test
  void restoreWaitsForChangesThatAnOpenTransactionHides() throws IOException {
    var changelog = kafka.createTopicNamed(ChangelogTopics.name(group, input), 2);
    kafka.write(input, 0, "a");
    var first = start();
    awaitOutputs(1);
    try (var open = kafka.beginTransaction(changelog, 0, "of a dead worker")) {
      try (first) {
        kafka.write(input, 0, "a");
        awaitOutputs(2);
      }
      kafka.write(input, 0, "a");
      try (var second = start()) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () ->
                    assertThat(second.report().diagnostics().state().changelogProblem())
                        .contains("a transaction is still open"));
        open.abortTransaction();
        awaitOutputs(3);
      }
    }

    assertThat(kafka.values(output)).containsExactly("a=1", "a=2", "a=3");
  }

  @Test
  void valueThatIsTooLargeStopsOnlyItsPartition() throws IOException {
    kafka.write(input, 0, "large");
    try (var counter = start()) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(counter.report().diagnostics().state().changelogProblem())
                      .contains("store smaller values"));
      kafka.write(input, 1, "b");
      awaitOutputs(1);
    }

    assertThat(kafka.values(output)).containsExactly("b=1");
  }

  @Test
  @Tag("nightly")
  void changelogThatIsRecreatedUnderARunningWorkerIsWrittenAgain() throws IOException {
    var changelog = ChangelogTopics.name(group, input);
    kafka.write(input, 0, "a", "b");
    try (var counter = start()) {
      awaitOutputs(2);
      kafka.recreateTopic(changelog, 2, ChangelogTopics.CONFIG);
      kafka.write(input, 0, "b");
      awaitOutputs(3);
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(2))
          .untilAsserted(
              () ->
                  assertThat(kafka.records(changelog))
                      .extracting(record -> TestKafka.text(record.key()))
                      .contains("ka"));
      assertThat(counter.report().diagnostics().state().losses()).isZero();
    }
    kafka.write(input, 0, "a", "b");
    countUntil(5);

    assertThat(kafka.values(output)).containsExactly("a=1", "b=1", "b=2", "a=2", "b=3");
  }

  private void countUntil(int outputs) throws IOException {
    try (var counter = start()) {
      awaitOutputs(outputs);
      assertThat(counter.report().diagnostics().state().losses()).isZero();
    }
  }

  private void awaitOutputs(int count) {
    await().atMost(TIMEOUT).until(() -> kafka.values(output).size() >= count);
  }

  private ExactlyOnceProcessor start() throws IOException {
    return ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), group)
        .from(input)
        .to(output)
        .stateFolder(folder)
        .startWithState(
            (record, store, result) -> {
              var known = store.getText(record.text());
              var count = String.valueOf(known == null ? 1 : Long.parseLong(known) + 1);
              store.putText(
                  record.text(), "large".equals(record.text()) ? "0".repeat(2 << 20) : count);
              result.send(null, record.text() + "=" + count);
            });
  }
}
