package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.internal.CallGuard;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs stages that fail again in a replay, or send too late, in a real worker. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
class StageMistakesTest {

  @TempDir Path folder;
  private final TestKafka kafka;

  StageMistakesTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @Test
  void aRecordKeepsItsFirstTopicThroughTwoFailures() throws Exception {
    var payments = kafka.createTopic(1);
    var refunds = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var dead = kafka.createTopic(1);
    kafka.write(refunds, 0, "refund");
    var settings =
        reading(payments, refunds)
            .writingTo(out)
            .withDeadLetterTopic(dead)
            .withProcessor(FailsTwice.class);

    var worker =
        TestWorkerProcess.of("w-0", folder, settings.settings())
            .withVariable(WorkerPodConstants.DEAD_LETTERS, "100")
            .start();
    try (worker) {
      patiently().until(() -> !kafka.values(out).isEmpty());
    }

    assertThat(kafka.values(out)).containsExactly(refunds);
    assertThat(kafka.values(dead)).containsExactly("refund", "refund");
  }

  @Test
  void lateSendsAreLoggedOnceAsAnError() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var settings = reading(in).writingTo(out).withProcessor(KeepsItsOutput.class);

    try (var worker = TestWorkerProcess.of("w-0", folder, settings.settings()).start()) {
      for (var value : List.of("a", "b", "c")) {
        kafka.write(in, 0, value);
        patiently().until(() -> kafka.values(out).contains(value));
      }
      patiently().until(() -> worker.output().contains(CallGuard.MESSAGE_START));

      assertThat(worker.output().lines().filter(line -> line.contains(CallGuard.MESSAGE_START)))
          .singleElement()
          .asString()
          .contains("\"level\":\"ERROR\"");
      assertThat(kafka.values(out)).containsExactly("a", "b", "c");
    }
  }

  @Test
  void aLateSendThatEndsAThreadDoesNotEndTheWorker() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var settings = reading(in).writingTo(out).withProcessor(SendsFromAThread.class);

    try (var worker = TestWorkerProcess.of("w-0", folder, settings.settings()).start()) {
      for (var value : List.of("a", "b")) {
        kafka.write(in, 0, value);
        patiently()
            .until(
                () ->
                    kafka.values(out).contains(value)
                        || worker.output().contains("ended unexpectedly"));
      }

      assertThat(kafka.values(out)).containsExactly("a", "b");
      assertThat(worker.output()).containsOnlyOnce(CallGuard.MESSAGE_START);
    }
  }

  private TestWorkerSettings reading(String... topics) {
    return TestWorkerSettings.readingFrom(
        kafka.broker().bootstrapServers(), GroupProtocol.CLASSIC, topics);
  }

  private static ConditionFactory patiently() {
    return await().pollInterval(Duration.ofMillis(500)).atMost(Duration.ofMinutes(2));
  }

  /** Rejects the first record of the input, and the first of the dead-letter topic. */
  public static final class FailsTwice implements RecordProcessor {

    @Override
    public void process(InputRecord record, RecordOutput output) {
      if (record.offset() == 0) {
        throw new RecordRejectedException("not yet");
      }
      output.send(null, record.firstTopic().orElse("unknown"));
    }
  }

  /** Copies each record, and also sends it to the output of the record before. */
  public static final class KeepsItsOutput implements RecordProcessor {

    private volatile RecordOutput previous;

    @Override
    public void process(InputRecord record, RecordOutput output) {
      if (previous != null) {
        previous.send(null, "late");
      }
      previous = output;
      output.send(null, record.value());
    }
  }

  /** Copies each record, after a thread has sent it to the output of the record before. */
  public static final class SendsFromAThread implements RecordProcessor {

    private volatile RecordOutput previous;

    @Override
    public void process(InputRecord record, RecordOutput output) throws InterruptedException {
      var kept = previous;
      if (kept != null) {
        var thread = new Thread(() -> kept.send(null, "late"));
        thread.start();
        thread.join();
      }
      previous = output;
      output.send(null, record.value());
    }
  }
}
