package io.hamstring.recovery.loop;

import static io.hamstring.recovery.loop.ChainSimulation.LATENESS;
import static io.hamstring.recovery.loop.ChainSimulation.START;
import static io.hamstring.recovery.loop.ChainTraffic.ORDERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.simulation.ResponseTimes;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A sorted chain writes the same records live, on a backlog and with crashes, and its sort never
 * fills up. {@link MutationTest} checks that these tests fail without each rule.
 */
class ChainSimulationTest {

  private static final long HEAP = 1 << 20;
  private static final Duration HISTORY = Duration.ofHours(3);
  private static final Duration LIVE = Duration.ofSeconds(60);

  long seed = Long.getLong("hamstring.simulation.seed", 1);

  /** About 20 times the state memory of the sort. */
  private ChainTraffic backlog(ChainSimulation chain, Duration span, int shops, int bytes) {
    int records = (int) (20 * chain.stateMemory() / bytes);
    return new ChainTraffic(seed)
        .uneven(START - HISTORY.toMillis() - 3_600_000, span, records, shops, _ -> bytes);
  }

  private ChainTraffic live(int records) {
    return new ChainTraffic(seed).uneven(START, LIVE, records, 12, _ -> 100);
  }

  private static ChainStage startRepartitionAndSort(ChainSimulation chain) {
    var first = chain.repartition("/shop");
    var sort = chain.sort();
    first.start(2);
    sort.start(1);
    return sort;
  }

  @Test
  void liveRecordsAreSortedThroughKills() {
    var chain = new ChainSimulation(seed, HEAP);
    var sort = startRepartitionAndSort(chain);
    sort.start(1);
    chain.feed(live(3_000));
    chain.killsOneIn = 1_000;

    chain.runToEnd();

    chain.assertSortedByShop(sort);
    assertThat(chain.kills).isPositive();
  }

  @Test
  void slowReadsOnlyDelayTime() {
    var chain = new ChainSimulation(seed, HEAP);
    var sort = startRepartitionAndSort(chain);
    chain.feed(live(1_000));
    chain.runFor(Duration.ofSeconds(5));
    chain.kafka.responseTimes.set(Request.LEADER_OFFSETS, ResponseTimes.MAX);
    chain.kafka.responseTimes.set(Request.FETCH, ResponseTimes.MAX.multipliedBy(3));

    chain.runToEnd();

    chain.assertSortedByShop(sort);
  }

  @Test
  void anUnevenBacklogIsSortedThroughKills() {
    var chain = new ChainSimulation(seed, HEAP);
    var sort = startRepartitionAndSort(chain);
    chain.feed(backlog(chain, HISTORY, 12, 500));
    chain.killsOneIn = 5_000;

    chain.runToEnd();

    chain.assertSortedByShop(sort);
    assertThat(chain.kills).isPositive();
  }

  @Test
  void theSortCatchesUpAfterTheWholeBacklogWasWritten() {
    var chain = new ChainSimulation(seed, HEAP);
    var first = chain.repartition("/shop");
    var sort = chain.sort();
    chain.feed(backlog(chain, HISTORY, 12, 500));
    first.start(2);
    chain.runUntil(() -> chain.timeOf(first) > START);

    sort.start(1);
    chain.runToEnd();

    chain.assertSortedByShop(sort);
  }

  @Test
  void aDenseBacklogOfLargeRecordsForOneKeyFits() {
    var chain = new ChainSimulation(seed, 4 * HEAP);
    var sort = startRepartitionAndSort(chain);
    // Each lateness interval holds a tenth of the state memory.
    chain.feed(backlog(chain, LATENESS.multipliedBy(200), 1, 10_000));
    chain.killsOneIn = 3_000;

    chain.runToEnd();

    chain.assertSortedByShop(sort);
  }

  @Test
  void aBlockedPartitionHoldsTimeAndPacesTheOthers() {
    var chain = new ChainSimulation(seed, HEAP);
    var sort = startRepartitionAndSort(chain);
    var blocked = new Partition(ORDERS, 1);
    long transaction = chain.kafka.beginWrite(blocked, List.of("never committed"));
    chain.feed(backlog(chain, HISTORY, 12, 500));

    chain.runFor(Duration.ofSeconds(30));

    var first = chain.stages.getFirst();
    assertThat(first.partitionTimes().filter(PartitionTime::paced)).hasSize(4);
    assertThat(sort.reports().map(report -> report.extensions().time().upstream().getFirst()))
        .allSatisfy(
            time -> assertThat(new Partition(time.topic(), time.partition())).isEqualTo(blocked));

    chain.kafka.endWrite(blocked, transaction, false);
    chain.runToEnd();

    chain.assertSortedByShop(sort);
  }

  @Test
  void anAddedPartitionHoldsTimeUntilItIsRead() {
    var chain = new ChainSimulation(seed, HEAP);
    var sort = startRepartitionAndSort(chain);
    var added = new Partition(ORDERS, 3);
    chain.feed(live(1_000).steady(added, START + 21_000, Duration.ofSeconds(30), 100));
    chain.runUntil(() -> chain.now() >= START + 20_000);

    chain.kafka.addPartitionsUnnoticed(ORDERS, 4);
    chain.runFor(Duration.ofSeconds(20));
    chain.kafka.addPartitions(ORDERS, 4);
    chain.runToEnd();

    chain.assertSortedByShop(sort);
  }

  @Test
  void strayTimestampsDoNotMoveTime() {
    var chain = new ChainSimulation(seed, 4 * HEAP);
    var sort = startRepartitionAndSort(chain);
    chain.feed(
        new ChainTraffic(seed)
            .uneven(START - 2 * HISTORY.toMillis(), HISTORY, 8_000, 12, _ -> 200)
            .withStrays(100, Duration.ofMinutes(30)));

    chain.runToEnd();

    chain.assertSortedByShop(sort);
  }

  @Test
  void originsSurviveTwoRekeyingsAndSeveralOutputs() {
    var chain = new ChainSimulation(seed, 2 * HEAP);
    chain.repartition("/id");
    var settings = chain.nextStage().recordLimits(new RecordLimits(4, 0));
    var topic = settings.buildStage().outputs().getFirst().topic();
    StageProcessor<Void> doubling =
        (batch, _) -> {
          var result = new Result.Builder();
          for (var record : batch.records()) {
            for (var copy : List.of("b", "a")) {
              result.output(
                  topic,
                  copy.getBytes(UTF_8),
                  withCopy(record.text(), copy).getBytes(UTF_8),
                  record.headers(),
                  record);
            }
          }
          return result.build();
        };
    chain.add(settings, () -> doubling);
    chain.repartition("/shop");
    var sort = chain.sort();
    chain.stages.forEach(stage -> stage.start(2));
    chain.feed(new ChainTraffic(seed).uneven(START - 40_000, LIVE, 1_500, 3, _ -> 100));
    chain.killsOneIn = 5_000;

    chain.runToEnd();

    chain.assertSorted(
        sort,
        event -> "s" + event.shop(),
        event -> List.of(withCopy(event.json(), "b"), withCopy(event.json(), "a")));
  }

  private static String withCopy(String json, String copy) {
    return "{\"copy\":\"" + copy + "\"," + json.substring(1);
  }

  @Test
  void aStageThatCannotReadTheTimesStopsAtItsAllowance() {
    var chain = new ChainSimulation(seed, HEAP);
    var sort = startRepartitionAndSort(chain);
    var first = chain.stages.getFirst();
    chain.feed(live(6_000));
    chain.runFor(Duration.ofSeconds(5));

    first.workers.forEach(worker -> worker.client.failsTimeRequests = true);
    chain.runFor(LIVE);

    assertThat(first.reports())
        .allSatisfy(report -> assertThat(report.extensions().time().own().failure()).isNotNull());
    assertThat(first.partitionTimes()).anyMatch(PartitionTime::paced);

    first.workers.forEach(worker -> worker.client.failsTimeRequests = false);
    chain.runToEnd();

    chain.assertSortedByShop(sort);
  }

  @Test
  void twoHotPartitionsAmong48AreNeitherPacedNorDelayed() {
    var chain = new ChainSimulation(seed, 16 * HEAP);
    chain.kafka.addPartitions(ORDERS, 45);
    var sort = startRepartitionAndSort(chain);
    var span = Duration.ofSeconds(10);
    chain.feed(
        new ChainTraffic(seed)
            .steady(new Partition(ORDERS, 7), START + 3_000, span, 5_000)
            .steady(new Partition(ORDERS, 40), START + 3_000, span, 5_000));
    chain.runFor(Duration.ofSeconds(4));

    while (chain.now() < START + 15_000) {
      chain.runFor(Duration.ofMillis(100));
      assertThat(chain.stages.getFirst().partitionTimes()).noneMatch(PartitionTime::paced);
      assertThat(Duration.ofMillis(chain.now() - chain.timeOf(sort)))
          .isLessThan(LATENESS.plusSeconds(3));
    }

    chain.runToEnd();
    chain.assertSortedByShop(sort);
  }
}
