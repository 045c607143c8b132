package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import io.hamstring.operator.telemetry.WorkerPods;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WorkerReportPollerTest {

  private static final String REPORT =
      """
      {"version":1,"namespace":"security","pipeline":"dns","stage":"detector","pod":"w-0","restart":1,
       "instanceId":"hamstring_security_w-0_1","transactionalId":"t","at":"2026-01-01T00:00:00Z",
       "startedAt":"2026-01-01T00:00:00Z","state":"RUNNING","live":true,"ready":true,
       "assignmentEpoch":3,"generation":1,"partitions":[],"aFieldOfTomorrow":{"x":1},
       "rebalances":{"count":1,"lost":0},
       "latencies":{"pollIntervalMax":"PT0.02S","commitP50":"PT0.004S","commitP99":"PT0.012S",
        "batchP50":"PT0.004S","batchP99":"PT0.012S","batchMax":"PT0.02S"},
       "counters":{"recordsIn":1,"recordsOut":1,"batches":1,"commits":42,"aborts":0,
        "staleBatches":0,"commitsRefused":0,"filtered":0,"invalid":0,"deadLettered":0,"skipped":0,
        "recoveries":{"MEMBERSHIP_LOST":1}},
       "recoveries":[]}
      """;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final WorkerClient client = new WorkerClient(WorkerReportPoller.TIMEOUT);
  private final WorkerReportPoller scraper = new WorkerReportPoller(client);
  private final CountDownLatch over = new CountDownLatch(1);
  private final AtomicBoolean isHungUp = new AtomicBoolean();
  private HttpServer server;

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/well", exchange -> answer(exchange, REPORT));
    server.createContext("/fails", exchange -> exchange.sendResponseHeaders(503, -1));
    server.createContext("/stalls", this::stall);
    server.createContext("/streams", this::stream);
    server.start();
  }

  @AfterEach
  void hangUp() {
    over.countDown();
    server.stop(0);
    threads.shutdownNow();
  }

  private static void answer(HttpExchange exchange, String report) throws IOException {
    var body = report.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private void stall(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 100);
    exchange.getResponseBody().write('{');
    exchange.getResponseBody().flush();
    try {
      over.await();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  private void stream(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    var some = new byte[8192];
    try {
      while (over.getCount() > 0) {
        exchange.getResponseBody().write(some);
      }
    } catch (IOException closed) {
      isHungUp.set(true);
    }
  }

  @Test
  void aFailureBehindAProxyPointsToTheSettingOfTheMesh() {
    var plain = pod("plain", "/fails");
    var meshed = WorkerPods.withProxy("meshed", URI.create(plain.reportUri()));

    var observed = scraper.pollAll(List.of(plain, meshed)).join();

    assertThat(observed.get(meshed).noReportReason()).contains("mTLS", "excludeInboundPorts");
    assertThat(observed.get(plain).noReportReason()).doesNotContain("mTLS");
  }

  private WorkerPod pod(String name, String path) {
    var uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
    return WorkerPods.running(name, uri);
  }

  private Map<WorkerPod, WorkerObservation> scrape(Collection<WorkerPod> pods) throws Exception {
    return scraper.pollAll(pods).get(60, TimeUnit.SECONDS);
  }

  @Test
  void manyRequestsShareAFewThreads() throws Exception {
    var before = Thread.getAllStackTraces().keySet();

    var answers = scrape(IntStream.range(0, 40).mapToObj(i -> pod("w-" + i, "/well")).toList());

    assertThat(answers.values()).hasSize(40).anyMatch(worker -> worker.report() != null);
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> !before.contains(thread))
        .extracting(Thread::getName)
        .filteredOn(name -> name.matches("worker-requests|HttpClient-\\d+-Worker-\\d+"))
        .hasSizeBetween(1, 4);
  }

  @Test
  void failedRequestHasAReason() throws Exception {
    var well = pod("w-0", "/well");
    var failing = pod("w-1", "/fails");

    var answers = scrape(List.of(well, failing));

    assertThat(answers.get(well).report().counters().commits()).isEqualTo(42);
    assertThat(answers.get(well).report().latencies().commitP99()).isEqualTo(Duration.ofMillis(12));
    assertThat(answers.get(failing).noReportReason()).isEqualTo("the worker returned HTTP 503");
  }

  @Test
  void stalledBodiesReleaseTheirRequestSlots() throws Exception {
    var stalled =
        IntStream.range(0, WorkerReportPoller.MAX_REQUESTS_IN_FLIGHT + 1)
            .mapToObj(i -> pod("w-" + i, "/stalls"))
            .toList();

    var answers = scrape(stalled);

    assertThat(answers.values())
        .hasSize(stalled.size())
        .allMatch(
            observation -> observation.report() == null && observation.noReportReason() != null);
    var well = pod("well", "/well");
    assertThat(scrape(List.of(well)).get(well).report()).isNotNull();
  }

  @Test
  void workersThatWereLeftOutAreAskedFirstInTheNextPoll() throws Exception {
    // A poll has no time for a second request in the same slot.
    var poller = new WorkerReportPoller(client, Duration.ZERO);
    int slots = WorkerReportPoller.MAX_REQUESTS_IN_FLIGHT;
    var pods = new ArrayList<WorkerPod>();
    for (int i = 0; i < 3 * slots; i++) {
      pods.add(pod("w-" + i, "/stalls?" + i));
    }
    var well = pod("well", "/well");
    pods.add(slots / 2, well);

    var first = poller.pollAll(pods).get(60, TimeUnit.SECONDS);
    var second = poller.pollAll(pods).get(60, TimeUnit.SECONDS);
    var third = poller.pollAll(pods).get(60, TimeUnit.SECONDS);

    var leftOut = pods.stream().filter(pod -> !first.get(pod).wasPolled()).toList();
    assertThat(leftOut).hasSize(pods.size() - slots).contains(well);
    assertThat(leftOut).filteredOn(pod -> second.get(pod).wasPolled()).hasSize(slots / 2);
    assertThat(second.get(well).report()).isNotNull();
    // Many workers have still not been asked, but they do not delay one that answers.
    assertThat(third.get(well).report()).isNotNull();
  }

  @Test
  void endlessBodyIsCancelled() throws Exception {
    var endless = pod("w-0", "/streams");

    assertThat(scrape(List.of(endless)).get(endless).noReportReason())
        .isEqualTo("the worker's response is larger than 1 MiB");
    await().atMost(Duration.ofSeconds(60)).untilTrue(isHungUp);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pod",
        "instanceId",
        "at",
        "startedAt",
        "rebalances",
        "latencies",
        "batchP99",
        "counters"
      })
  void incompleteReportCountsAsNoReport(String field) throws Exception {
    server.createContext(
        "/incomplete",
        exchange -> answer(exchange, REPORT.replace("\"" + field + "\"", "\"other\"")));
    var incomplete = pod("w-0", "/incomplete");

    var answer = scrape(List.of(incomplete)).get(incomplete);

    assertThat(answer.report()).isNull();
    assertThat(answer.noReportReason()).isEqualTo("the worker's report has no " + field);
  }

  @Test
  void manyOversizedReportsDoNotAffectOtherWorkers() throws Exception {
    server.createContext("/large", exchange -> answer(exchange, " ".repeat(900_000) + REPORT));
    var well = pod("well", "/well");
    var pods = new ArrayList<>(List.of(well));
    IntStream.range(0, 40).forEach(i -> pods.add(pod("w-" + i, "/streams")));

    assertThat(scrape(pods).get(well).report()).isNotNull();

    var large = pod("large", "/large");
    assertThat(scrape(List.of(large)).get(large).report())
        .as("the memory is free again")
        .isNotNull();
  }
}
