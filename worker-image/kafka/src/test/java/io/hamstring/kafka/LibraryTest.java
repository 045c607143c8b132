package io.hamstring.kafka;

import static io.hamstring.contract.StageType.CUSTOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.TopicNames;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WorkerState;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the library inside a program that goes on when the processor fails. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class LibraryTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final TestKafka kafka;
  private final String in;
  private final String out;
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

  LibraryTest(TestKafka kafka) {
    this.kafka = kafka;
    this.in = kafka.createTopic(1);
    this.out = kafka.createTopic(1);
    kafka.write(in, 0, "a");
  }

  @Test
  void anErrorEndsTheProcessorLoudlyAndTheNextOneContinues() throws IOException {
    try (var processor =
        builder()
            .start(
                (record, output) -> {
                  throw new InternalError("broken");
                })) {
      assertFailed(processor, "broken");
    }
    try (var next = builder().start((record, output) -> output.send(null, record.value()))) {
      awaitRecordsIn(next, 1);
    }
    assertThat(kafka.values(out)).containsExactly("a");
  }

  @Test
  void aCallThatHangsEndsTheProcessorLoudly() throws IOException {
    var never = new Semaphore(0);
    var impatient =
        builder()
            .clientProperties(Map.of("max.poll.interval.ms", "4000"))
            .shutdownTimeout(Duration.ZERO);
    try (var processor = impatient.start((record, output) -> never.acquireUninterruptibly())) {
      assertFailed(processor, "max.poll.interval.ms");
    } finally {
      never.release();
    }
  }

  @Test
  void theProcessorIsPreparedBeforeItJoins() throws IOException {
    var stage =
        new StageProcessor<Void>() {
          @Override
          public void prepare() {
            throw new IllegalStateException("not prepared");
          }

          @Override
          public Result<Void> process(Batch batch, Void state) {
            return new Result.Builder().build();
          }
        };
    try (var processor = builder().startBatches(stage)) {
      assertFailed(processor, "not prepared");
    }
  }

  @Test
  void aProcessorCanCloseItself() throws IOException {
    var self = new CompletableFuture<ExactlyOnceProcessor>();
    try (var processor =
        builder()
            .start(
                (record, output) -> {
                  self.get().close();
                  output.send(null, record.value());
                })) {
      self.complete(processor);
      await().atMost(TIMEOUT).until(() -> processor.report().state() == WorkerState.STOPPED);
    }
    assertThat(kafka.values(out)).containsExactly("a");
    assertThat(failure).isNotDone();
  }

  @Test
  void configProvidersAndSerdesWork() throws IOException {
    var file = Files.writeString(folder.resolve("client.properties"), "protocol=PLAINTEXT");
    var properties =
        Map.of(
            "config.providers",
            "file",
            "config.providers.file.class",
            FileConfigProvider.class.getName(),
            "security.protocol",
            "${file:" + file + ":protocol}");
    var texts = new RecordSerde<>(Serdes.String(), Serdes.String());
    var lengths = new RecordSerde<>(Serdes.String(), Serdes.Integer());

    try (var processor =
        builder()
            .clientProperties(properties)
            .start(
                (record, output) ->
                    lengths.send(output, out, texts.key(record), texts.value(record).length()))) {
      awaitRecordsIn(processor, 1);
    }

    assertThat(kafka.records(out).get(0).value()).containsExactly(0, 0, 0, 1);
  }

  @Test
  void aMissingTopicConcernsOnlyTheRecordThatIsSentThere() throws IOException {
    var dead = kafka.createTopic(1);
    var undeclared = kafka.createTopic(1);
    kafka.write(in, 0, out, "not a name", undeclared);

    try (var processor =
        builder()
            .deadLetterTopic(dead)
            .start((record, output) -> output.sendText(record.text(), null, "routed"))) {
      awaitRecordsIn(processor, 4);
    }

    assertThat(kafka.values(dead)).containsExactly("a", "not a name");
    assertThat(kafka.values(out)).containsExactly("routed");
    assertThat(kafka.values(undeclared)).containsExactly("routed");
  }

  @Test
  void theNameOfAFollowingStageIsADestinationUnlessATopicHasIt() throws IOException {
    var existing = kafka.createTopic(1);
    var toSink = kafka.createTopicNamed(TopicNames.betweenStages(CUSTOM, CUSTOM, "a"), 1);
    var toNamesake = kafka.createTopicNamed(TopicNames.betweenStages(CUSTOM, CUSTOM, existing), 1);
    kafka.write(in, 0, existing, toNamesake);

    try (var processor =
        builder()
            .to(toSink, toNamesake)
            .start((record, output) -> output.sendText(record.text(), null, record.text()))) {
      awaitRecordsIn(processor, 3);
    }

    assertThat(kafka.values(toSink)).containsExactly("a");
    assertThat(kafka.values(existing)).containsExactly(existing);
    assertThat(kafka.values(toNamesake)).containsExactly(toNamesake);
  }

  private ExactlyOnceProcessor.Builder builder() {
    return ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), in)
        .from(in)
        .to(out)
        .stateFolder(folder)
        .onFailure(failure::complete);
  }

  private static void awaitRecordsIn(ExactlyOnceProcessor processor, long count) {
    await()
        .atMost(TIMEOUT)
        .until(processor::report, report -> report.counters().recordsIn() == count);
  }

  private void assertFailed(ExactlyOnceProcessor processor, String message) {
    assertThat(failure).succeedsWithin(TIMEOUT).asString().contains(message);
    assertThat(processor.failure()).contains(failure.join());
    assertThat(processor.report())
        .extracting(WorkerReport::state, WorkerReport::live, WorkerReport::ready)
        .containsExactly(WorkerState.STOPPED, false, false);
    assertThat(kafka.memberCount(in)).isZero();
  }
}
