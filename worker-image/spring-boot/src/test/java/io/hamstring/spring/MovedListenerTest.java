package io.hamstring.spring;

import static io.hamstring.spring.TestShop.await;
import static io.hamstring.spring.TestShop.ids;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.PostgresServer;
import io.hamstring.broker.ServerProcess;
import io.hamstring.contract.report.WorkerReport.WorkerState;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.spring.ShopApplication.Code;
import io.hamstring.spring.ShopApplication.Container;
import io.hamstring.spring.ShopService.Booked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same code in Spring's listener container and in a sink, and expects the same. */
@Tag("nightly")
class MovedListenerTest {

  @TempDir static Path folder;
  private static BrokerProcess kafka;
  private static PostgresServer postgres;

  private TestShop shop;

  @BeforeAll
  static void startServers() throws IOException {
    assumeTrue(PostgresServer.programs().isPresent(), "there is no PostgreSQL on this machine");
    postgres = new PostgresServer(TestShop.PASSWORD).with("fsync", "off");
    postgres.start();
    kafka = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("kafka")));
  }

  @AfterAll
  static void stopServers() {
    Stream.of(kafka, postgres).filter(Objects::nonNull).forEach(ServerProcess::close);
  }

  @BeforeEach
  void createShop() throws Exception {
    shop = TestShop.create(kafka, postgres, folder);
  }

  @ParameterizedTest
  @EnumSource
  void aStopDuringABacklogLosesNoEvent(Container container) {
    var events = new CopyOnWriteArrayList<Long>();
    shop.send(ids(0, 4_000));
    Code code =
        (beans, id) -> {
          Runnable slowListener =
              () -> {
                workFor50Millis();
                events.add(id);
              };
          beans.service().book(id, new Booked(slowListener, () -> {}));
        };

    var application = shop.start(container, code);
    try (application) {
      await().until(() -> events.size() > 20);
    }

    assertThat(List.copyOf(events)).containsExactlyInAnyOrderElementsOf(shop.rows());
  }

  @ParameterizedTest
  @EnumSource(names = {"LISTENER", "SINK"})
  void aBadRecordRepeatsNoMessageAndCancelsNoOtherRecord(Container container) {
    var cancelled = new CopyOnWriteArrayList<Long>();

    process(
        container,
        withBadOne(999),
        (beans, id) -> {
          beans.service().book(id, new Booked(() -> {}, () -> cancelled.add(id)));
          beans.kafka().send(shop.output(), "" + id);
        });

    assertThat(shop.rows()).isEqualTo(ids(0, 999)).isEqualTo(shop.messages());
    assertThat(cancelled).containsExactly(-1L);
  }

  @ParameterizedTest
  @CsvSource({"LISTENER, 1", "SINK, 1", "BATCH_SINK, 20"})
  void theApplicationsOwnUpdateWaitsForFewRecords(Container container, int mostInOneTransaction) {
    shop.query("ALTER TABLE booking ADD transaction_id bigint DEFAULT txid_current()");
    shop.send(ids(0, 4_000));
    Code code =
        (beans, id) -> {
          beans.service().count();
          beans.service().book(id);
          workFor50Millis();
        };

    try (var application = shop.start(container, code)) {
      await().until(() -> shop.rows().size() > 20);
      application.getBean(ShopService.class).count();
    }

    assertThat(
            shop.query("SELECT count(*) FROM booking GROUP BY transaction_id")
                .lines()
                .map(Integer::valueOf))
        .allMatch(records -> records <= mostInOneTransaction);
    assertThat(shop.rows())
        .hasSize(Integer.parseInt(shop.query("SELECT total - 1 FROM counter")))
        .hasSizeLessThan(2_000);
  }

  @ParameterizedTest
  @EnumSource(names = {"LISTENER", "SINK"})
  void aNewTransactionCanChangeTheRowOfAnEarlierRecord(Container container) {
    process(
        container,
        ids(0, 100),
        (beans, id) -> {
          beans.service().countApart();
          beans.service().count();
          beans.service().book(id);
        });

    assertThat(shop.rows()).isEqualTo(ids(0, 100));
    assertThat(shop.query("SELECT total FROM counter")).isEqualTo("200");
  }

  @ParameterizedTest
  @EnumSource
  void jpaWritesEachGoodRecord(Container container) {
    process(container, withBadOne(100), (beans, id) -> beans.service().persist(id));

    assertThat(shop.rows()).isEqualTo(ids(0, 100));
  }

  @ParameterizedTest
  @EnumSource(names = {"LISTENER", "SINK"})
  void jpaAndListenersSeeTheRecordsTenant(Container container) {
    var afterCommit = new ConcurrentHashMap<Long, String>();
    var code =
        new Code() {
          @Override
          public String tenantOf(long id) {
            return id < 50 ? "north" : "south";
          }

          @Override
          public void handle(ShopApplication.Beans beans, long id) {
            beans.accounts().open(id);
            beans.accounts().addOne(id, () -> {});
            beans
                .service()
                .book(id, new Booked(() -> afterCommit.put(id, Accounts.TENANT.get()), () -> {}));
          }
        };

    process(container, ids(0, 100), code);

    assertThat(
            shop.query(
                    "SELECT tenant, editor, count(*), max(id) FROM account GROUP BY 1, 2 ORDER BY 1")
                .lines())
        .containsExactly("north|north|50|49", "south|south|50|99");
    assertThat(afterCommit)
        .hasSize(100)
        .allSatisfy((id, tenant) -> assertThat(tenant).isEqualTo(code.tenantOf(id)));
  }

  /** Nine retries are the default of Spring's listeners. */
  @ParameterizedTest
  @EnumSource
  void aRecordThatLosesOptimisticLocksWhileOthersSucceedIsNotGivenUp(Container container) {
    shop.query("INSERT INTO account (id) VALUES (0), (1)");
    var races = new AtomicInteger();
    Runnable rival =
        () -> {
          if (races.incrementAndGet() <= 4) {
            shop.query("UPDATE account SET version = version + 1 WHERE id = 0");
            shop.send(List.of(1L));
          }
        };
    shop.send(List.of(0L));

    var application =
        shop.start(
            container,
            (beans, id) -> beans.accounts().addOne(id, id == 0 ? rival : () -> {}),
            "--listener-retries=9");
    try (application) {
      await()
          .failFast(() -> assertThat(TestShop.read(kafka, shop.name() + "-dead")).isEmpty())
          .until(() -> races.get() > 4);
      shop.awaitCommitted(5);
    }

    assertThat(shop.query("SELECT balance FROM account ORDER BY id").lines())
        .containsExactly("1", "4");
  }

  @ParameterizedTest
  @EnumSource
  void aRecordReadsWhatTheQueryOfAnEarlierOneHasChanged(Container container) {
    shop.query("INSERT INTO account (id) VALUES (0), (1)");

    process(
        container,
        ids(0, 100),
        (beans, id) -> {
          beans.accounts().addOne(id % 2, () -> {});
          beans.accounts().addTwoByQuery(id % 2);
        });

    assertThat(shop.query("SELECT sum(balance) FROM account")).isEqualTo("300");
  }

  @ParameterizedTest
  @EnumSource
  void jpaLosesNothingBehindACatchAll(Container container) {
    process(
        container,
        withBadOne(100),
        (beans, id) -> ignoreFailure(() -> beans.service().persist(id)));

    assertThat(shop.rows()).isEqualTo(ids(0, 100));
  }

  @ParameterizedTest
  @EnumSource(names = {"LISTENER", "SINK"})
  void onlyTheActiveOneOfTwoContextsGetsRecords(Container container) throws Exception {
    var inFirst = new CopyOnWriteArrayList<Long>();
    var inSecond = new CopyOnWriteArrayList<Long>();
    try (var first =
            new CachedContext(
                CachedContext.First.class,
                shop.initializer(container, (beans, id) -> inFirst.add(id)));
        var second =
            new CachedContext(
                CachedContext.Second.class,
                shop.initializer(container, (beans, id) -> inSecond.add(id)))) {
      var cached = first.runTests(() -> sendAndAwait(ids(0, 2), 2));
      second.runTests(() -> sendAndAwait(ids(100, 200), 102));
      assertThat(first.runTests(() -> sendAndAwait(ids(2, 100), 200))).isSameAs(cached);
    }

    assertThat(inFirst).containsExactlyInAnyOrderElementsOf(ids(0, 100));
    assertThat(inSecond).containsExactlyInAnyOrderElementsOf(ids(100, 200));
  }

  @Test
  void aSinkContinuesInTheListenersGroup() {
    Code code = (beans, id) -> beans.service().book(id);
    process(Container.LISTENER, ids(0, 50), code);
    shop.send(ids(50, 100));

    var application = shop.start(Container.SINK, code);
    try (application) {
      shop.awaitCommitted(100);
    }

    assertThat(shop.rows()).isEqualTo(ids(0, 100));
  }

  /** The test waits less than the tolerance of two minutes. */
  @Test
  void aCaughtDuplicateIsADeadLetterThatNamesTheRemedies() {
    shop.query("ALTER TABLE booking ADD UNIQUE (id)");

    process(
        Container.SINK,
        List.of(1L, 1L),
        (beans, id) -> ignoreFailure(() -> beans.service().book(id)));

    await().untilAsserted(() -> assertThat(TestShop.read(kafka, shop.name() + "-dead")).hasSize(1));
    assertThat(TestShop.read(kafka, shop.name() + "-dead").get(0).headers())
        .anySatisfy(
            header ->
                assertThat(new String(header.value(), UTF_8))
                    .contains("NESTED", "ON CONFLICT", "23505"));
  }

  @Test
  void aCaughtFaultOfTheDatabaseCostsNoRecord() {
    shop.query("ALTER TABLE booking RENAME TO away");
    shop.send(ids(0, 4));

    try (var application =
        shop.start(Container.SINK, (beans, id) -> ignoreFailure(() -> beans.service().book(id)))) {
      await()
          .until(
              () ->
                  application
                      .getBean(ExactlyOnceProcessor.class)
                      .report()
                      .toString()
                      .contains("42P01"));
      shop.query("ALTER TABLE away RENAME TO booking");
      shop.awaitCommitted(4);
    }

    assertThat(shop.rows()).isEqualTo(ids(0, 4));
  }

  @Test
  void jpaRunsWithTheSinksIsolation() throws Exception {
    shop.query(
        "ALTER TABLE booking ADD level text DEFAULT current_setting('transaction_isolation')");
    try (var application =
        shop.start(Container.SINK, (beans, id) -> {}, "--hamstring.auto-startup=false")) {
      var service = application.getBean(ShopService.class);
      var sink =
          JdbcSink.ofRecords(
              application.getBean(DataSource.class), (record, connection) -> service.persist(1));
      sink.prepare();

      sink.withIsolation(Connection.TRANSACTION_REPEATABLE_READ)
          .process(TestRecord.batchOf("a"), null);
      service.persist(2);
    }

    assertThat(shop.query("SELECT level FROM booking ORDER BY id").lines())
        .containsExactly("repeatable read", "read committed");
  }

  @Test
  void theOutboxOfTheManualSendsOnlyWhatIsCommitted() throws IOException {
    var source = Files.readString(Path.of("src/test/java/io/hamstring/spring/Outbox.java"));
    assertThat(Path.of("../../operator/docs/moving-a-listener.md"))
        .content(UTF_8)
        .contains(source.substring(source.indexOf("class Outbox")), TestShop.OUTBOX_TABLE);
    shop.send(withBadOne(50));
    Code code =
        (beans, id) -> {
          beans.service().persist(id);
          beans.outbox().add(shop.output(), null, "" + id);
        };

    try (var application = shop.start(Container.SINK, code)) {
      shop.awaitCommitted(51);
      application.getBean(Outbox.class).send();
      application.getBean(Outbox.class).send();
    }

    assertThat(shop.messages()).isEqualTo(ids(0, 50)).isEqualTo(shop.rows());
  }

  /** Each call returns only when both processors were asked to stop. */
  @Test
  void processorsCloseSideBySide() throws IOException {
    var processors = new CopyOnWriteArrayList<ExactlyOnceProcessor>();
    var calls = new AtomicInteger();
    shop.send(ids(0, 1));

    try (var application = shop.start(Container.SINK, (beans, id) -> {})) {
      for (var group : List.of("left", "right")) {
        processors.add(
            application
                .getBean(ProcessorBuilders.class)
                .forGroup(group)
                .from(shop.name())
                .to(shop.output())
                .stateFolder(folder.resolve(group))
                .start(
                    (record, output) -> {
                      calls.incrementAndGet();
                      await()
                          .until(
                              () ->
                                  processors.size() == 2
                                      && processors.stream()
                                          .noneMatch(ExactlyOnceProcessor::isRunning));
                      output.send(record.key(), record.text());
                    }));
      }
      await().until(() -> calls.get() == 2);
    }

    await().untilAsserted(() -> assertThat(shop.messages()).containsExactly(0L, 0L));
  }

  /** The processor alone would wait ten minutes for its call, which ends only after the close. */
  @Test
  void aCallThatHangsDelaysTheShutdownOnlyForSpringsTimeout() throws Exception {
    var isCalled = new CompletableFuture<Void>();
    var mayReturn = new CompletableFuture<Void>();
    shop.send(ids(0, 1));
    var application =
        shop.start(
            Container.SINK, (beans, id) -> {}, "--spring.lifecycle.timeout-per-shutdown-phase=2s");
    try {
      var processor =
          application
              .getBean(ProcessorBuilders.class)
              .forGroup("hangs")
              .from(shop.name())
              .to(shop.output())
              .stateFolder(folder.resolve("hangs"))
              .shutdownTimeout(Duration.ofMinutes(10))
              .start(
                  (record, output) -> {
                    isCalled.complete(null);
                    mayReturn.join();
                    output.send(record.key(), record.text());
                  });
      await().until(isCalled::isDone);

      // Spring closes a processor that is a bean once more.
      var closing = CompletableFuture.runAsync(application::close).thenRunAsync(processor::close);

      assertThat(closing).succeedsWithin(Duration.ofSeconds(25));
      mayReturn.complete(null);
      await().until(() -> processor.report().state() == WorkerState.STOPPED);
      await().untilAsserted(() -> assertThat(shop.messages()).containsExactly(0L));
    } finally {
      mayReturn.complete(null);
      application.close();
    }
  }

  private void sendAndAwait(List<Long> ids, long committed) {
    shop.send(ids);
    shop.awaitCommitted(committed);
  }

  private void process(Container container, List<Long> ids, Code code) {
    shop.send(ids);
    var application = shop.start(container, code);
    try (application) {
      shop.awaitCommitted(ids.size());
    }
  }

  private static List<Long> withBadOne(int good) {
    var all = new ArrayList<>(ids(0, good));
    all.add(good / 2, -1L);
    return all;
  }

  private static void ignoreFailure(Runnable call) {
    try {
      call.run();
    } catch (RuntimeException ignored) {
      // Many listeners only log it.
    }
  }

  private static void workFor50Millis() {
    new CompletableFuture<Void>().completeOnTimeout(null, 50, TimeUnit.MILLISECONDS).join();
  }
}
