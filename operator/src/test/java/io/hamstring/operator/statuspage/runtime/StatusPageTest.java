package io.hamstring.operator.statuspage.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.contract.report.TimeReport;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.runtime.OperatorHttpServer;
import io.hamstring.operator.status.SimulatedChain;
import io.hamstring.operator.statuspage.PipelineView.Health;
import io.hamstring.operator.statuspage.PipelineView.Problem;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The status page in a real browser. Its screenshots show invented data and stay in the build
 * folder.
 */
@Tag("slow")
class StatusPageTest {

  private static final Path SCREENSHOTS = Path.of("target", "status-page");

  private static final int WIDTH = 1_280;
  private static final int HEIGHT = 860;
  private static final int PHONE_WIDTH = 390;

  /** A script that returns one line per clipped or overlapping text. */
  private static final String UNREADABLE_TEXT =
      """
      {
        const all = (query) => [...document.querySelectorAll(query)];
        const box = (element) => element.getBoundingClientRect();
        const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        const isOutside = (element) => {
          const frame = box(element.closest('.chart, main'));
          return box(element).left < frame.left || box(element).right > frame.right;
        };
        const times = all('.tick, .took');
        [
          ...all('html, .card b, .pipelines td').filter((one) => one.scrollWidth > one.clientWidth)
            .map((one) => `too wide: ${one.tagName} ${one.innerText.split(/\\s/)[0]}`),
          ...all('.card b, .tick, .took').filter(isOutside).map((one) => `outside: ${one.textContent}`),
          ...times.filter((a, i) => times.slice(0, i).some((b) => overlap(box(a), box(b))))
            .map((one) => `overlaps: ${one.textContent}`),
        ].join('\\n');
      }
      """;

  @TempDir static Path profile;

  private static Browser browser;

  private final ExamplePipelines pipelines = new ExamplePipelines();
  private volatile StatusPageServer.Source source = pipelines;
  private final OperatorHttpServer server =
      StatusPageServer.start(0, () -> Optional.ofNullable(source));

  @BeforeAll
  static void startBrowser() throws Exception {
    var program = Browser.find();
    assumeTrue(program.isPresent(), "Chromium is not installed");
    browser = Browser.start(program.get(), profile);
    browser.resize(WIDTH, HEIGHT);
  }

  @AfterAll
  static void stopBrowser() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  @AfterEach
  void stopServer() {
    server.close();
  }

  private void open(String route, String expected) throws Exception {
    browser.open(server.uri().resolve("#/" + route));
    awaitText(expected);
  }

  private static void awaitText(String expected) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() -> assertThat(browser.text()).contains(expected));
  }

  private ObservedPipeline observed() {
    var pipeline = new ObservedPipeline();
    source = pipeline.views();
    return pipeline;
  }

  /** The texts of all elements that match a CSS selector. */
  private static List<String> texts(String selector) throws Exception {
    var script = "[...document.querySelectorAll('%s')].map((one) => one.textContent).join('\\n')";
    return browser.evaluate(script.formatted(selector)).lines().toList();
  }

  /** Waits until the page has requested its data, and has been drawn, twice more. */
  private static void awaitTwoUpdates() throws Exception {
    browser.evaluate(
        """
        new Promise((resolve) => {
          const original = fetch;
          let requests = 0;
          window.fetch = (...request) => {
            if (++requests === 3) {
              window.fetch = original;
              resolve();
            }
            return original(...request);
          };
        })
        """);
  }

  private static void takeScreenshots(String name) throws Exception {
    var bottom = browser.evaluate("document.querySelector('main').getBoundingClientRect().bottom");
    browser.resize(WIDTH, Math.min(1_000, (int) Double.parseDouble(bottom)));
    for (var scheme : new String[] {"dark", "light"}) {
      browser.setColorScheme(scheme);
      browser.screenshot(SCREENSHOTS.resolve(name + "-" + scheme + ".png"));
    }
    browser.resize(WIDTH, HEIGHT);
  }

  @Test
  void healthyPipelineShowsItsLastTakeover() throws Exception {
    pipelines.healthy("dns");

    open("security/dns", "took over its 2 partitions after 0.3 s");

    takeScreenshots("healthy");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void sickPipelineShowsWhereAndWhatToDo() throws Exception {
    pipelines.sick(
        "mail",
        Health.FAILING,
        pipelines.problem(
            "alerter",
            "ProcessorUnavailable",
            "stage alerter: alerter-5c77-x9vzq cannot process records: the webhook answers 500;"
                + " repair the webhook, or correct its URL in the stage's config. The records wait in"
                + " Kafka, and the workers continue without a restart",
            760,
            true),
        pipelines.problem(
            "dga-filter",
            "PartitionStalled",
            "stage dga-filter: nothing is committed in pipeline-dga-filter-3 for 2m10s while 4210"
                + " records wait there, while other partitions continue; another worker has left a"
                + " transaction open. The partition continues by itself when Kafka ends the"
                + " transaction, after spec.timeouts.transaction at the latest",
            130,
            false));

    open("security/mail", "Repair the webhook");

    takeScreenshots("sick");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void onlyTheOperatorsAdviceIsShownAsARemedy() throws Exception {
    var cause = "fails: Smith (Jr; ";
    var quote = "fails: x; delete the topic (see Fix in the runbook)";
    pipelines.sick(
        "mail",
        Health.FAILING,
        new Problem(
            "alerter",
            "PoisonRecords",
            cause + "fix the stage",
            cause.length(),
            Instant.now(),
            true,
            List.of()),
        new Problem("dns-in", "PoisonRecords", quote, null, Instant.now(), true, List.of()));

    open("security/mail", quote);

    assertThat(
            browser.evaluate(
                "[...document.querySelectorAll('.remedy')].map((one) => one.textContent).join()"))
        .isEqualTo("Fix the stage");
  }

  @Test
  void thousandPipelinesAreUsable() throws Exception {
    for (int i = 0; i < 997; i++) {
      pipelines.healthy("pipeline-" + i);
    }
    pipelines.sick(
        "mail",
        Health.FAILING,
        pipelines.problem(
            "alerter",
            "ProcessorUnavailable",
            "stage alerter: the webhook answers 500; repair it",
            760,
            true));
    pipelines.sick(
        "proxy-logs",
        Health.FAILING,
        pipelines.problem(
            "dns-in",
            "TopicMissing",
            "stage dns-in: hamstring_input-proxy does not exist; create it",
            95,
            true));
    pipelines.sick(
        "dns-eu",
        Health.DEGRADED,
        pipelines.problem(
            "dga-filter",
            "PartitionStalled",
            "stage dga-filter: nothing is committed in pipeline-dga-filter-3 for 2m10s; wait",
            130,
            false));

    open("", "3 of 1000 pipelines need attention");

    takeScreenshots("thousand");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void twoHundredPartitionsAreUsable() throws Exception {
    var stalled =
        pipelines.problem(
            "dga-filter", "PartitionStalled", "stage dga-filter: look at it", 130, false);
    pipelines.add("wide", Health.DEGRADED, 200, List.of(stalled));

    open("security/wide", "All 200 partitions as a table");

    takeScreenshots("partitions");
    assertThat(browser.evaluate("document.querySelectorAll('.chart .row').length"))
        .isEqualTo("200");
    assertThat(browser.evaluate("document.querySelectorAll('.chart .stalled').length"))
        .isEqualTo("1");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void deadLetterTopicIsDrawn() throws Exception {
    pipelines.branched("orders");

    open("security/orders", "Processor unavailable");
    takeScreenshots("branched");

    assertThat(browser.accessibleNames()).containsOnlyOnce("image Dead-letter topic orders-dead");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void stageWithAProblemKeepsItsRate() throws Exception {
    pipelines.branched("rates");

    open("security/rates", "rates");
    awaitText("Processor unavailable");

    assertThat(browser.evaluate("document.querySelector('.card.warn').innerText"))
        .contains("Processor unavailable", "1.2K/s");
  }

  @Test
  void noEdgeCrossesALabel() throws Exception {
    pipelines.branched("edges");
    open("security/edges", "edges");
    awaitText("Processor unavailable");

    var crossed =
        browser.evaluate(
            """
            {
              const points = [...document.querySelectorAll('.edge')].flatMap((edge) =>
                Array.from({ length: edge.getTotalLength() }, (_, at) =>
                  edge.getPointAtLength(at).matrixTransform(edge.getScreenCTM())));
              const crossed = [...document.querySelectorAll('.topic span, .card')].filter((label) => {
                const box = label.getBoundingClientRect();
                return label.textContent && points.some(({ x, y }) =>
                  x > box.left + 3 && x < box.right - 3 && y > box.top && y < box.bottom);
              });
              points.length ? crossed.map((label) => label.textContent).join() : 'no edges';
            }
            """);

    assertThat(crossed).isEmpty();
  }

  @Test
  void branchesDoNotCrossAndEachTopicHasItsName() throws Exception {
    pipelines.payments("payments");
    open("security/payments/ledger", "is recovering from “Membership lost”.");
    takeScreenshots("payments");

    var names =
        browser.evaluate(
            "[...document.querySelectorAll('.topic .name')].map((one) => one.textContent).join()");
    var crossings =
        browser.evaluate(
            """
            {
              const edges = [...document.querySelectorAll('.edge')].map((edge) =>
                [0, edge.getTotalLength()].map((at) => edge.getPointAtLength(at)));
              edges.flatMap(([start, end]) => edges.filter(([otherStart, otherEnd]) =>
                Math.abs(start.x - otherStart.x) < 80 && start.y < otherStart.y && end.y > otherEnd.y)).length;
            }
            """);

    assertThat(names.split(",")).hasSize(10).contains("ledger", "suspicious", "payments");
    assertThat(crossings).isEqualTo("0");
    assertThat(browser.errors()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {PHONE_WIDTH, WIDTH})
  void noTextIsClippedOrOverlaps(int width) throws Exception {
    pipelines.healthy("dns").withoutWorkers("totals");
    browser.resize(width, 1_200);
    var problems = new ArrayList<String>();
    try {
      for (var route : List.of("security/dns", "security/totals", "")) {
        open(route, route.isEmpty() ? "1 of 2 pipelines" : route.replace("/", " / "));
        awaitText(route.isEmpty() ? "totals" : "as a table");
        browser.evaluate("document.querySelector('details')?.setAttribute('open', '')");
        browser.screenshot(SCREENSHOTS.resolve(width + "-" + route.replace('/', '-') + ".png"));
        problems.addAll(browser.evaluate(UNREADABLE_TEXT).lines().toList());
      }
    } finally {
      browser.resize(WIDTH, HEIGHT);
    }

    assertThat(problems).isEmpty();
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void keyboardIsEnough() throws Exception {
    pipelines.healthy("dns");
    open("", "1 pipeline, no problems");

    // The link to the content, the name of the page, the filter, the first pipeline.
    for (int i = 0; i < 4; i++) {
      browser.press("Tab", 9);
    }
    assertThat(browser.evaluate("document.activeElement.textContent")).isEqualTo("dns");
    // A sick pipeline goes above the focused one.
    pipelines.sick("mail", Health.FAILING, pipelines.problem("alerter", "DataLoss", "", 5, true));
    awaitText("1 of 2 pipelines needs attention");
    assertThat(browser.evaluate("document.activeElement.textContent")).isEqualTo("dns");

    browser.press("Enter", 13);

    awaitText("All 6 partitions as a table");
  }

  @Test
  void screenReadersGetNamesForEverything() throws Exception {
    pipelines.sick(
        "mail",
        Health.FAILING,
        pipelines.problem("dns-in", "TopicMissing", "stage dns-in: it does not exist", 95, true));
    open("security/mail", "Topic missing");

    var names = browser.accessibleNames();

    assertThat(names)
        .contains("heading mail", "image Topic hamstring_input-dns is missing")
        .anyMatch(name -> name.startsWith("image Lag and partitions of dns-in for"))
        .anyMatch(name -> name.startsWith("link dns-in 1 of 1 workers ready"))
        .doesNotContain("link ", "image ", "button ", "searchbox ");
    assertThat(browser.evaluate("document.querySelector('#news').textContent"))
        .isEqualTo("mail: Failing");
  }

  @Test
  void withoutTheOperatorHealthIsUnknownAndTheChartStops() throws Exception {
    pipelines.healthy("dns");
    open("security/dns", "Healthy");

    server.close();
    awaitText("No connection");

    assertThat(browser.text()).contains("Unknown").doesNotContain("Healthy", "Active", "8/8", "/s");
    assertThat(browser.evaluate("document.title")).isEqualTo("(unknown) dns");
    assertThat(texts("#news")).containsExactly("dns: Unknown");
    assertThat(browser.accessibleNames())
        .noneMatch(
            name -> name.matches(".*(workers ready|Lag now: \\d|No partitions are stalled).*"));
    var chart = browser.evaluate("document.querySelector('.chart').outerHTML");
    awaitTwoUpdates();
    assertThat(browser.evaluate("document.querySelector('.chart').outerHTML")).isEqualTo(chart);
    takeScreenshots("stale");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void healthInTheListIsUnknownUntilTheOperatorIsBack() throws Exception {
    pipelines.healthy("dns");
    open("", "1 pipeline, no problems");

    browser.evaluate("window.online = fetch; window.fetch = () => Promise.reject(new Error())");
    awaitText("No connection");

    assertThat(browser.text()).doesNotContain("Healthy", "no problems");
    assertThat(texts("h1, #news")).containsOnly("The health of all pipelines is unknown");
    browser.evaluate("window.fetch = online");
    awaitText("1 pipeline, no problems");
    assertThat(browser.evaluate("document.title")).isEqualTo("Pipelines");
  }

  @Test
  void aSortedChainShowsItsDelaysAndLateRecords() throws Exception {
    var chain = SimulatedChain.running();
    chain.first.publishesTime = false;
    chain.sort.lateRecords = 1200;
    chain.run(20);
    source =
        new PipelineViews(() -> Map.of(chain.key(), chain.state()), chain.store(), _ -> List.of());

    open(chain.key().namespace() + "/" + chain.key().name(), "Event time behind by");
    takeScreenshots("event-time");

    assertThat(texts(".event-time td"))
        .containsExactly("first", "Unknown", "", "second", "21 s", "", "sorted", "51 s", "1,200");

    chain.second.inputs.forEach(input -> input.timers = new TimeReport.Timers(700, 2, 0, null));
    chain.run(5);
    awaitText("Pending timers");
    assertThat(texts(".event-time td"))
        .startsWith("first", "Unknown", "", "", "", "second", "26 s", "", "1,400", "4", "sorted");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void ratesExcludeTransactionMarkers() throws Exception {
    var pipeline = observed();
    for (int second = 0; second <= 60; second += 5) {
      var report = Report.of("a", 1).recordsIn(10 * second).report();
      pipeline.poll(
          "in", pipeline.observation(60 - second).partition(0, 10 * second, 900).worker(report));
      pipeline.poll(
          "collect",
          pipeline.observation(60 - second).partition(0, 15 * second, 900).worker(report));
    }

    open("security/dns", "as a table");

    assertThat(texts(".card .soft")).containsExactly("10/s", "10/s");

    pipeline.poll(
        "in", pipeline.observation(-5).partition(0, 650, 900).readyWorkerWithoutReport("a"));
    await()
        .untilAsserted(() -> assertThat(texts(".card .soft")).containsExactly("Unknown", "10/s"));
  }

  @Test
  void plannedStopLooksPlannedAndNamesTheFirstSuccessor() throws Exception {
    var pipeline = observed();
    var first = Report.of("a", 1).owning(0, pipeline.time(50)).report();
    pipeline.poll("in", pipeline.observation(40).partition(0, 5, 5).worker(first));
    // The successor has the partition before the container of the first worker exits.
    pipeline.exit("a", 35, true);
    var second = Report.of("b", 1).owning(0, pipeline.time(36)).report();
    pipeline.poll("in", pipeline.observation(30).partition(0, 5, 5).worker(second));
    var third = Report.of("c", 1).owning(0, pipeline.time(25)).report();
    pipeline.poll("in", pipeline.observation(20).partition(0, 5, 5).worker(third));

    open("security/dns/in", "took over");
    awaitTwoUpdates();

    assertThat(
            browser.evaluate(
                "[...document.querySelectorAll('.events .letter')].map((one) => one.title).join()"))
        .isEqualTo("a,b");
    assertThat(browser.text()).contains("stopped as planned").doesNotContain("died");
    assertThat(texts(".death, .cross, .took")).isEmpty();
    assertThat(texts(".chart rect title")).hasSize(3);
    takeScreenshots("planned");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void crashedWorkerHasDiedEvenIfItLeftItsGroup() throws Exception {
    var pipeline = observed();
    var report = Report.of("a", 1).owning(0, pipeline.time(50)).report();
    pipeline.poll("in", pipeline.observation(40).partition(0, 5, 5).worker(report));
    pipeline.exit("a", 35, false);

    open(
        "security/dns/in", "died: its container exited. Waiting for 1 partition to be reassigned.");

    assertThat(texts(".took")).containsExactly("✕ …");
  }

  @Test
  void missingWorkersHaveTheirOwnStartTime() throws Exception {
    var pipeline = observed();
    var blocked =
        Map.of(
            SymptomType.POISON_RECORDS,
            ObservedCondition.alert("PartitionBlocked", 1, "blocked").stoppingStage(true));
    var stopped = new StageWorkerStatus("in", 0, 0, 0, StagePhase.STOPPED_FOR_REPLAY, null, "skip");
    pipeline.evaluate(83, ObservedPipeline.running("in", 1), blocked);
    pipeline.evaluate(5, stopped, blocked);
    pipeline.evaluate(1, stopped, blocked);

    open("security/dns", "Workers not ready");

    var script = "'since ' + new Date(%d).toLocaleTimeString('en-GB')";
    var since = browser.evaluate(script.formatted(pipeline.time(5).toEpochMilli()));
    assertThat(texts(".problems article"))
        .filteredOn(text -> text.startsWith("inWorkers not ready"))
        .singleElement()
        .asString()
        .contains(since);
  }

  @Test
  void detailPanelStaysOnItsStageWhileTheLagMoves() throws Exception {
    var pipeline = observed();
    pipeline.poll("in", pipeline.observation(10).partition(0, 0, 7));
    pipeline.poll("collect", pipeline.observation(10).partition(0, 0, 0));
    open("security/dns", "as a table");

    pipeline.poll("in", pipeline.observation(5).partition(0, 7, 7));
    pipeline.poll("collect", pipeline.observation(5).partition(0, 0, 9));
    awaitTwoUpdates();

    assertThat(texts(".figure dd")).startsWith("9");
    assertThat(texts(".stage h2")).containsExactly("in");
  }

  @Test
  void lastStateStaysWhileTheOperatorStops() throws Exception {
    pipelines.healthy("dns");
    open("security/dns", "Healthy");

    source = null;
    awaitTwoUpdates();

    assertThat(browser.text())
        .contains("This data is stale", "dga-detector", "Unknown")
        .doesNotContain("Healthy", "There is no pipeline");
    source = pipelines;
    awaitText("Healthy");
  }

  @Test
  void titleOfABackgroundTabShowsANewProblem() throws Exception {
    pipelines.healthy("dns");
    open("", "1 pipeline, no problems");
    browser.evaluate("Object.defineProperty(document, 'hidden', { value: true }).title");

    pipelines.sick("mail", Health.FAILING, pipelines.problem("alerter", "DataLoss", "", 5, true));

    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> assertThat(browser.evaluate("document.title")).isEqualTo("(1) Pipelines"));
  }

  @Test
  void filterMatchesWhatARowShows() throws Exception {
    var missing = pipelines.problem("dns-in", "TopicMissing", "orders is gone; fix it", 5, true);
    pipelines.healthy("dns").sick("mail", Health.FAILING, missing);
    open("", "1 of 2 pipelines");

    for (var text : List.of("dns-in", "Topic missing", "dns-in: topic", "TopicMissing", "gone ")) {
      browser.evaluate(
          "Object.assign(document.querySelector('input'), { value: '%s' }).dispatchEvent(new Event('input'))"
              .formatted(text));
      assertThat(texts(".pipelines a")).as(text).containsExactly("mail");
    }
  }

  @Test
  void rolloutInProgressIsShown() throws Exception {
    var pipeline = observed();
    var rolling = new StageWorkerStatus("in", 1, 1, 0, StagePhase.ROLLING_OUT, null, "");
    pipeline.evaluate(5, rolling, Map.of());

    open("security/dns", "as a table");
    assertThat(browser.text()).contains("Rollout in progress", "in: 1/1 workers ready");
    open("", "1 pipeline");
    assertThat(browser.text()).contains("Rollout in progress");

    pipeline.evaluate(1, ObservedPipeline.running("in", 1), Map.of());
    awaitTwoUpdates();
    assertThat(browser.text()).doesNotContain("Rollout in progress");
  }

  @Test
  void eventsNameAWorkerThatIsGone() throws Exception {
    var pipeline = observed();
    var first = Report.of("old-pod", 1).owning(0, pipeline.time(50)).report();
    pipeline.poll("in", pipeline.observation(40).partition(0, 5, 5).worker(first));
    pipeline.exit("old-pod", 35, true);
    var second = Report.of("new-pod", 1).owning(0, pipeline.time(34)).report();
    pipeline.poll("in", pipeline.observation(30).partition(0, 5, 5).worker(second));

    open("security/dns/in", "took over");

    assertThat(texts(".events li"))
        .singleElement()
        .asString()
        .contains("old-pod stopped as planned");
  }

  @Test
  void malformedAddressShowsTheList() throws Exception {
    pipelines.healthy("dns");

    for (var route : List.of("security/%E0%A4", "security", "security/a%2Fb")) {
      open("security/dns", "as a table");
      browser.evaluate("location.hash = '#/%s'".formatted(route));
      awaitTwoUpdates();
      assertThat(browser.text()).as(route).contains("1 pipeline, no problems", "Live");
    }
  }

  @Test
  void skipLinkMovesTheFocusAndStaysOnThePipeline() throws Exception {
    pipelines.healthy("dns");
    open("security/dns", "as a table");

    browser.press("Tab", 9);
    browser.press("Enter", 13);

    assertThat(browser.evaluate("location.hash")).isEqualTo("#/security/dns");
    assertThat(browser.evaluate("document.activeElement.id")).isEqualTo("main");
  }

  @Test
  void filterBoxKeepsItsTextAfterAVisitToAPipeline() throws Exception {
    pipelines.healthy("dns").healthy("mail");
    open("", "2 pipelines");
    browser.evaluate(
        "Object.assign(document.querySelector('input'), { value: 'mai' }).dispatchEvent(new Event('input'))");

    open("security/mail", "as a table");
    open("", "2 pipelines");

    assertThat(texts(".pipelines a")).containsExactly("mail");
    assertThat(browser.evaluate("document.querySelector('input').value")).isEqualTo("mai");
  }

  @Test
  void partitionTableShowsTheExactLag() throws Exception {
    pipelines.branched("orders");

    open("security/orders", "as a table");

    assertThat(texts("details td:nth-child(2)")).containsExactly("90,112");
  }

  @Test
  void layoutIsComputedOnlyWhenTheGraphChanges() throws Exception {
    pipelines.healthy("dns");
    open("security/dns", "as a table");
    // Each layout measures the names of the stages.
    browser.evaluate(
        """
        {
          const { prototype } = CanvasRenderingContext2D;
          const { measureText } = prototype;
          window.measured = 0;
          prototype.measureText = function count(text) {
            window.measured++;
            return measureText.call(this, text);
          };
        }
        """);

    pipelines.add(
        "dns", Health.HEALTHY, 6, List.of(pipelines.problem("alerter", "DataLoss", "", 5, true)));
    awaitText("Data loss");

    assertThat(browser.evaluate("measured")).isEqualTo("0");
    assertThat(texts(".dots .recovering, .card .reason")).containsExactly("", "Data loss");

    pipelines.branched("dns");
    awaitText("Processor unavailable");

    assertThat(texts(".card b")).containsExactly("enrich", "check", "count");
  }
}
