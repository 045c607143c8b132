package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.stage.RecordProcessor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests what a service sees that a program calls, across aborts and rebalances of a real broker.
 */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class CallOrderLibraryTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A slow call ends early if another one overtakes it, and so takes this long if all is well. */
  private static final long SLOW_MILLIS = 1_500;

  @TempDir Path folder;

  private final TestKafka kafka;
  private final String out;
  private final String dead;
  private final List<String> applied = new CopyOnWriteArrayList<>();
  private final AtomicInteger interrupts = new AtomicInteger();

  CallOrderLibraryTest(TestKafka kafka) {
    this.kafka = kafka;
    // Only the broker checks this limit, so a larger output aborts its transaction.
    this.out = kafka.createTopic(1, Map.of("max.message.bytes", "300000"));
    this.dead = kafka.createTopic(1);
  }

  @ParameterizedTest
  @MethodSource("io.hamstring.kafka.TestKafka#protocols")
  void aCallThatOutlivesAnAbortIsNotOvertaken(GroupProtocol protocol) throws IOException {
    var in = kafka.createTopic(1);
    kafka.write(in, 0, "oversized", "slow", "last");
    var isFirstTime = new AtomicBoolean(true);
    var wasOvertaken = new AtomicBoolean();
    var overtaken = new CountDownLatch(1);
    RecordProcessor upsert =
        (record, output) -> {
          if (record.text().equals("slow") && isFirstTime.getAndSet(false)) {
            waitFor(overtaken);
            wasOvertaken.set(overtaken.getCount() == 0);
          }
          applied.add(record.text());
          if (record.text().equals("last")) {
            overtaken.countDown();
          }
          output.send(null, record.offset() == 0 ? new byte[600_000] : record.value());
        };

    try (var processor = builder(in, protocol, "only").threads(4).start(upsert)) {
      await().atMost(TIMEOUT).until(() -> processor.report().counters().recordsIn() == 3);
    }

    assertThat(wasOvertaken).isFalse();
    assertThat(applied).filteredOn("slow"::equals).hasSize(2);
    assertThat(applied).endsWith("slow", "last");
    assertThat(interrupts).hasValue(0);
    assertThat(kafka.values(out)).containsExactly("slow", "last");
    assertThat(kafka.values(dead)).containsExactly("oversized");
  }

  @ParameterizedTest
  @MethodSource("io.hamstring.kafka.TestKafka#protocols")
  void theNextOwnerComesAfterTheRunningCallsWhichAreNotInterrupted(GroupProtocol protocol)
      throws IOException {
    var in = kafka.createTopic(2);
    for (int partition = 0; partition < 2; partition++) {
      kafka.writeWithKey(in, partition, "order", partition + " created", partition + " paid");
    }
    var running = new CountDownLatch(2);
    var overtaken = new CountDownLatch(1);
    var secondHasJoined = new Semaphore(0);
    RecordProcessor slowAtFirst =
        (record, output) -> {
          if (record.offset() == 0) {
            running.countDown();
            secondHasJoined.acquireUninterruptibly();
            waitFor(overtaken);
          }
          applied.add(record.text());
          output.send(null, record.value());
        };
    RecordProcessor quick =
        (record, output) -> {
          applied.add(record.text());
          output.send(null, record.value());
          if (record.offset() == 1) {
            overtaken.countDown();
          }
        };

    try (var first = builder(in, protocol, "first").parallelRecords(4).start(slowAtFirst)) {
      await().atMost(TIMEOUT).until(() -> running.getCount() == 0);
      try (var second = builder(in, protocol, "second").parallelRecords(4).start(quick)) {
        await().atMost(TIMEOUT).until(() -> kafka.memberCount(in) == 2);
        secondHasJoined.release(4);
        await()
            .atMost(TIMEOUT)
            .until(
                () ->
                    first.report().counters().recordsIn() + second.report().counters().recordsIn()
                        == 4);
      }
    }

    assertThat(interrupts).hasValue(0);
    assertThat(applied)
        .hasSize(4)
        .containsSubsequence("0 created", "0 paid")
        .containsSubsequence("1 created", "1 paid");
    assertThat(kafka.values(out)).containsExactlyInAnyOrderElementsOf(applied);
  }

  /** Goes on after an interrupt, as a request does that has already been sent. */
  private void waitFor(CountDownLatch overtaken) {
    try {
      overtaken.await(SLOW_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      interrupts.incrementAndGet();
      waitFor(overtaken);
    }
  }

  private ExactlyOnceProcessor.Builder builder(String in, GroupProtocol protocol, String instance) {
    return ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), in)
        .from(in)
        .to(out)
        .deadLetterTopic(dead)
        .stateFolder(folder.resolve(instance))
        .clientProperties(Map.of("group.protocol", protocol.name().toLowerCase(Locale.ROOT)));
  }
}
