package io.hamstring.bench;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.time.BacklogRuns;
import io.hamstring.bench.time.IdleCost;
import io.hamstring.bench.time.LiveRuns;
import io.hamstring.bench.time.ManyTimers;
import io.hamstring.bench.time.OrderRuns;
import io.hamstring.bench.time.Testbed;
import io.hamstring.bench.time.TimerDelay;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of the measurements of a sorted chain. */
@Command(
    name = "event-time",
    description =
        "Measures a repartition stage with a sort stage and timers behind it. Requires 12 GB of disk and Python 3.",
    sortOptions = false)
final class EventTimeMain extends BenchCommand {

  private static final int REPARTITION_WORKERS = 2;
  private static final int KILLS_PER_STAGE = 3;
  private static final int MAX_SIZE = 100_000;
  private static final int MIN_HEAP_MEBIBYTES = 64;
  private static final int MIN_TIMERS = 1_000;
  private static final int MAX_TIMERS = 1_000_000;

  private enum Part {
    BACKLOG,
    IDENTICAL,
    THROUGHPUT,
    HOT,
    DELAY,
    IDLE,
    ORDERS,
    ORDERS_LIVE,
    TIMER_DELAY,
    MANY_TIMERS
  }

  @Option(names = "--parts", split = ",", description = "Measurements to run.")
  private List<Part> parts = List.of(Part.values());

  @Option(
      names = "--backlog",
      description = "Size of the backlog, as a multiple of the state memory.")
  private int timesStateMemory = 20;

  @Option(names = "--size", description = "Size of a value in the backlog, in bytes.")
  private int size = 1_000;

  @Option(
      names = "--heap",
      description = "Heap of each worker in MiB. The default is that of a default pod.")
  private int heapMebibytes = Testbed.DEFAULT_HEAP_MEBIBYTES;

  @Option(names = "--rounds", description = "Number of rounds of THROUGHPUT.")
  private int rounds = 1;

  @Option(
      names = "--seconds",
      description = "Duration of HOT. DELAY, IDLE and TIMER_DELAY measure for a third as long.")
  private int seconds = 60;

  @Option(names = "--orders", description = "Number of orders in ORDERS and ORDERS_LIVE.")
  private int orders = 40_000;

  @Option(names = "--speed-up", description = "Factor by which ORDERS_LIVE compresses time.")
  private int speedUp = 100;

  @Option(
      names = "--without-streams",
      description = "Skip Kafka Streams in ORDERS and ORDERS_LIVE.")
  private boolean withoutStreams;

  @Option(names = "--timers", description = "Number of timers in MANY_TIMERS.")
  private int timers = 1_000_000;

  private BacklogRuns backlog;

  @Override
  public Integer call() throws IOException, InterruptedException {
    require(timesStateMemory >= 1 && rounds >= 1, "--backlog and --rounds must be at least 1");
    require(
        size >= BacklogRuns.MIN_SIZE && size <= MAX_SIZE,
        "--size must be between " + BacklogRuns.MIN_SIZE + " and " + MAX_SIZE);
    require(heapMebibytes >= MIN_HEAP_MEBIBYTES, "--heap must be at least " + MIN_HEAP_MEBIBYTES);
    require(seconds >= 3, "--seconds must be at least 3");
    require(orders >= 1, "--orders must be at least 1");
    require(speedUp >= 1 && 1_000 % speedUp == 0, "--speed-up must be a divisor of 1000");
    require(
        timers >= MIN_TIMERS && timers <= MAX_TIMERS,
        "--timers must be between " + MIN_TIMERS + " and " + MAX_TIMERS);
    var folder = Files.createTempDirectory("hamstring-event-time");
    System.out.println("if a part fails, the logs stay in " + folder);
    try (var kafka = BenchBroker.start(BenchmarkMain.brokerOptions(folder))) {
      var testbed = new Testbed(kafka, folder, heapMebibytes);
      for (var part : parts) {
        run(part, testbed);
      }
    } finally {
      BenchmarkMain.deleteAll(folder.resolve("broker/data"));
    }
    BenchmarkMain.deleteAll(folder);
    return 0;
  }

  private void run(Part part, Testbed testbed) throws IOException, InterruptedException {
    var span = Duration.ofSeconds(seconds);
    switch (part) {
      case BACKLOG ->
          System.out.println(
              "backlog: " + backlog(testbed).sortWithKills(REPARTITION_WORKERS, KILLS_PER_STAGE));
      case IDENTICAL -> new LiveRuns(testbed).identical();
      case THROUGHPUT -> backlog(testbed).throughput(rounds);
      case HOT -> new LiveRuns(testbed).hotPartition(span);
      case DELAY -> new LiveRuns(testbed).delay(span.dividedBy(3));
      case IDLE -> IdleCost.measure(testbed, span.dividedBy(3));
      case ORDERS -> new OrderRuns(testbed, orders).backlog(!withoutStreams);
      case ORDERS_LIVE -> new OrderRuns(testbed, orders).live(speedUp, !withoutStreams);
      case TIMER_DELAY -> TimerDelay.measure(testbed, span.dividedBy(3));
      case MANY_TIMERS -> ManyTimers.measure(testbed, timers);
    }
  }

  private BacklogRuns backlog(Testbed testbed) {
    if (backlog == null) {
      backlog = new BacklogRuns(testbed, timesStateMemory, size);
    }
    return backlog;
  }
}
