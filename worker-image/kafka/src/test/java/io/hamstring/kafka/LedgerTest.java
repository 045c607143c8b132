package io.hamstring.kafka;

import static io.hamstring.kafka.TestKafka.bytes;
import static io.hamstring.kafka.TestKafka.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.ChangelogTopics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A ledger with two workers in each stage gets twelve hours of backlog. Workers are killed, and a
 * broker that was away during a compaction becomes the leader of the balances' changelog.
 */
@Tag("slow")
@Tag("nightly")
@Tag("ledger")
class LedgerTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration BACKLOG = Duration.ofHours(12);
  private static final Duration ABSENCE = Duration.ofHours(1).dividedBy(LedgerBrokers.SPEED);
  private static final int PAYMENTS = 30_000;
  private static final int ACCOUNTS = 200;
  private static final int CLOSED_ACCOUNTS = 20;
  private static final int LATE_PARTITION = 0;
  private static final String CHANGELOG =
      ChangelogTopics.name(LedgerMain.LEDGER_GROUP, LedgerMain.UNIQUE);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final Random random = new Random(1);
  private final Map<String, Long> model = new TreeMap<>();
  private final Map<String, ChildProcess> workers = new HashMap<>();
  private LedgerBrokers brokers;
  private KafkaProducer<byte[], byte[]> producer;
  private int payments;

  @BeforeEach
  void startBrokers() throws Exception {
    brokers = new LedgerBrokers(folder.resolve("brokers"));
    brokers.createTopics(
        LedgerMain.PAYMENTS, LedgerMain.BY_ID, LedgerMain.UNIQUE, LedgerMain.BALANCES);
    var bytes = new ByteArraySerializer();
    producer = new KafkaProducer<>(Map.of("bootstrap.servers", brokers.servers()), bytes, bytes);
  }

  @AfterEach
  void stopAll() {
    workers.values().forEach(ChildProcess::kill);
    producer.close(Duration.ZERO);
    brokers.close();
  }

  @Test
  @Timeout(900)
  void everyBalanceEqualsTheModel() throws Exception {
    var lateRecords = writeBacklogExceptOnePartition();
    restart("one");
    restart("two");
    awaitRecordsIn(LedgerMain.UNIQUE);
    restart("one");
    awaitRecordsIn(LedgerMain.BALANCES);
    restart("two");
    awaitEndOfBacklogIn(LedgerMain.BY_ID);
    lateRecords.forEach(producer::send);
    assertBalances();
    assertThat(largestDelayIn(LedgerMain.BY_ID)).isGreaterThan(BACKLOG.dividedBy(2));

    brokers.awaitTwoMembersIn(LedgerMain.GROUPS);
    brokers.speedUpCompaction(CHANGELOG);
    brokers.stopOne();
    closeAccountsAndPayUntilTheyAreCompacted();
    brokers.bringBackAsLeaderOf(CHANGELOG);
    restart("one");
    restart("two");
    for (int account = 0; account < ACCOUNTS; account++) {
      pay(account, 7, System.currentTimeMillis());
    }
    assertBalances();
  }

  /** Returns the records of that partition. Sent later, they are hours out of order. */
  private List<ProducerRecord<byte[], byte[]>> writeBacklogExceptOnePartition() {
    var backlog = new ArrayList<ProducerRecord<byte[], byte[]>>();
    long start = System.currentTimeMillis() - BACKLOG.toMillis();
    for (int i = 0; i < PAYMENTS; i++) {
      long time = start + BACKLOG.toMillis() * i / PAYMENTS;
      backlog.addAll(newPayment(random.nextInt(ACCOUNTS), 1 + random.nextInt(999), time));
    }
    backlog.stream().filter(each -> each.partition() != LATE_PARTITION).forEach(producer::send);
    producer.flush();
    return backlog.stream().filter(each -> each.partition() == LATE_PARTITION).toList();
  }

  private void pay(int account, long amount, long time) {
    newPayment(account, amount, time).forEach(producer::send);
  }

  /** One payment in twenty is sent again a little later, mostly to another partition. */
  private List<ProducerRecord<byte[], byte[]>> newPayment(int account, long amount, long time) {
    model.merge("account" + account, amount, Long::sum);
    var payment = bytes("payment%d account%d %d".formatted(payments++, account, amount));
    var records = new ArrayList<ProducerRecord<byte[], byte[]>>();
    int copies = random.nextInt(20) == 0 ? 2 : 1;
    for (int copy = 0; copy < copies; copy++) {
      int partition = random.nextInt(LedgerBrokers.PARTITIONS);
      records.add(
          new ProducerRecord<>(
              LedgerMain.PAYMENTS, partition, time + copy * 60_000L, null, payment));
    }
    return records;
  }

  private void closeAccountsAndPayUntilTheyAreCompacted() {
    for (int account = 0; account < CLOSED_ACCOUNTS; account++) {
      pay(account, -model.get("account" + account), System.currentTimeMillis());
    }
    await()
        .pollInSameThread()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .during(ABSENCE)
        .until(
            () -> {
              for (int account = CLOSED_ACCOUNTS; account < ACCOUNTS; account++) {
                pay(account, 1, System.currentTimeMillis());
              }
              return brokers.records(CHANGELOG).stream()
                  .filter(change -> change.value() != null)
                  .allMatch(change -> model.get(text(change.key()).substring(1)) != 0);
            });
  }

  private void assertBalances() {
    producer.flush();
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(2))
        .until(() -> brokers.records(LedgerMain.BALANCES).size() >= payments);
    var booked = brokers.records(LedgerMain.BALANCES);
    var balances = new TreeMap<String, Long>();
    booked.forEach(each -> balances.put(text(each.key()), Long.valueOf(text(each.value()))));
    assertThat(balances).isEqualTo(model);
    assertThat(booked.size()).isEqualTo(payments);
  }

  private void awaitRecordsIn(String topic) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(300))
        .until(() -> !brokers.records(topic).isEmpty());
  }

  private void awaitEndOfBacklogIn(String topic) {
    long lastHour = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
    await()
        .atMost(TIMEOUT)
        .until(() -> brokers.records(topic).stream().anyMatch(each -> each.timestamp() > lastHour));
  }

  /** How much older a record was at most than an earlier one of its partition. */
  private Duration largestDelayIn(String topic) {
    var newest = new HashMap<Integer, Long>();
    long largest = 0;
    for (var record : brokers.records(topic)) {
      long latest = newest.merge(record.partition(), record.timestamp(), Math::max);
      largest = Math.max(largest, latest - record.timestamp());
    }
    return Duration.ofMillis(largest);
  }

  /** Kills the process with one worker of each stage, if it runs, and starts it. */
  private void restart(String worker) throws IOException {
    var running = workers.get(worker);
    if (running != null) {
      running.kill();
      running.waitFor(TIMEOUT);
    }
    var log = folder.resolve(worker + ".log").toFile();
    var command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            LedgerMain.class.getName(),
            brokers.servers(),
            folder.resolve(worker).toString());
    workers.put(
        worker,
        ChildProcess.start(
            new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))));
  }
}
