package io.hamstring.bench;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.candidate.ConfluentKafkaLoop;
import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.ParallelConsumerCandidate;
import io.hamstring.bench.candidate.PlainLoop;
import io.hamstring.bench.candidate.PythonSidecar;
import io.hamstring.bench.candidate.StreamsCandidate;
import io.hamstring.bench.candidate.StreamsCandidate.Step;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Orders;
import io.hamstring.bench.workload.SlowService;
import io.hamstring.bench.workload.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The candidates of a workload.
 *
 * @param standard those that run by default
 * @param optional those that run only if they are named
 */
record Candidates(List<Candidate> standard, List<Candidate> optional) {

  /**
   * The default commit interval of the worker, of Streams with {@code exactly_once_v2}, and of
   * parallel-consumer.
   */
  private static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

  private static final Duration LOW_LATENCY_COMMIT_INTERVAL = Duration.ofMillis(10);

  static Candidates of(Workload workload, ClientSettings clients) {
    return switch (workload) {
      case TRANSFORM -> transforming(clients).withBareLoops();
      case LARGE -> transforming(clients);
      case BATCHES -> new Candidates(List.of(LibraryCandidate.bulk()), List.of());
      case MALFORMED ->
          new Candidates(
              List.of(
                  LibraryCandidate.rejecting(
                      LibraryCandidate.MALFORMED, value -> Work.parseAndTransform(value, true)),
                  LibraryCandidate.rejecting(
                      LibraryCandidate.CLEAN, value -> Work.parseAndTransform(value, false))),
              List.of());
      case LATENCY -> withBothIntervals(clients);
      case STATEFUL -> counting((_, count) -> count, clients);
      case ORDERS ->
          counting(Orders::withCount, clients)
              .with(LibraryCandidate.counting(Orders::withCount).withTwoThreads());
      case SLOW -> calling(SlowService.even(), clients);
      case SKEWED -> calling(SlowService.skewed(), clients);
      case SIDECAR ->
          new Candidates(
              List.of(new PythonSidecar(PythonSidecar.NAME, PythonSidecar.Stage.TRANSFORM)),
              List.of());
      case ENRICH ->
          new Candidates(
              List.of(
                  new PythonSidecar(PythonSidecar.NAME, PythonSidecar.Stage.ENRICH),
                  new ConfluentKafkaLoop(COMMIT_INTERVAL)),
              List.of());
      case KEYS ->
          new Candidates(
              List.of(
                  new PythonSidecar(PythonSidecar.FEW_KEYS, PythonSidecar.Stage.COUNT),
                  new PythonSidecar(PythonSidecar.MANY_KEYS, PythonSidecar.Stage.COUNT)),
              List.of());
    };
  }

  Stream<Candidate> all() {
    return Stream.concat(standard.stream(), optional.stream());
  }

  /** The candidates with these names, or the standard ones if no names are given. */
  List<Candidate> select(Collection<String> names) {
    return names.isEmpty()
        ? standard
        : all().filter(candidate -> names.contains(candidate.name())).toList();
  }

  private static Candidates transforming(ClientSettings clients) {
    var standard = new ArrayList<>(List.of(LibraryCandidate.mapping(Work::transform)));
    standard.addAll(
        streams("", COMMIT_INTERVAL, StreamsCandidate.mapping(Work::transform), clients));
    var optional = new ArrayList<>(List.of(LibraryCandidate.nonBlocking()));
    threadCounts().forEach(threads -> optional.add(PlainLoop.serial100(threads, clients)));
    optional.addAll(List.of(PlainLoop.serial50(clients), PlainLoop.atLeastOnce(clients)));
    return new Candidates(standard, optional);
  }

  /**
   * The candidates of the latency workload, with commit intervals of 100 ms and 10 ms. By default,
   * Kafka Streams runs with one thread. That is enough for this workload's input rate, and more
   * threads would commit more often.
   */
  private static Candidates withBothIntervals(ClientSettings clients) {
    var oneThread = StreamsCandidate.PREFIX + 1;
    var usual = transforming(clients);
    var standard = new ArrayList<>(usual.select(List.of(LibraryCandidate.DEFAULT)));
    usual.all().filter(candidate -> candidate.name().startsWith(oneThread)).forEach(standard::add);
    var optional = usual.all().filter(candidate -> !standard.contains(candidate)).toList();
    standard.add(
        LibraryCandidate.mapping(
            LibraryCandidate.FAST + LibraryCandidate.DEFAULT,
            LOW_LATENCY_COMMIT_INTERVAL,
            Work::transform));
    standard.addAll(
        new StreamsCandidate(
                LibraryCandidate.FAST + oneThread,
                1,
                LOW_LATENCY_COMMIT_INTERVAL,
                StreamsCandidate.mapping(Work::transform),
                clients)
            .withEachSetting());
    return new Candidates(standard, optional);
  }

  private Candidates with(Candidate another) {
    return new Candidates(Stream.concat(standard.stream(), Stream.of(another)).toList(), optional);
  }

  /**
   * Returns a copy in which the minimal transactional loops ({@code PlainLoop.serial100}) also run
   * by default. They show the upper limit of throughput.
   */
  private Candidates withBareLoops() {
    Predicate<Candidate> runs =
        candidate ->
            standard.contains(candidate) || candidate.name().startsWith(PlainLoop.SERIAL_100);
    return new Candidates(all().filter(runs).toList(), all().filter(runs.negate()).toList());
  }

  private static Candidates counting(BinaryOperator<byte[]> result, ClientSettings clients) {
    var standard = new ArrayList<Candidate>(List.of(LibraryCandidate.counting(result)));
    standard.addAll(
        streams("", COMMIT_INTERVAL, StreamsCandidate.counting(false, result), clients));
    return new Candidates(
        standard,
        streams("-cached", COMMIT_INTERVAL, StreamsCandidate.counting(true, result), clients));
  }

  private static Candidates calling(SlowService service, ClientSettings clients) {
    return new Candidates(
        List.of(
            LibraryCandidate.parallel(service::call, SlowService.MAX_CALLS),
            parallelConsumer("parallel-consumer", 2 * SlowService.MAX_CALLS, service, clients)),
        List.of(
            parallelConsumer("parallel-consumer256", SlowService.MAX_CALLS, service, clients),
            LibraryCandidate.mapping(service::call),
            new StreamsCandidate(
                StreamsCandidate.PREFIX + Input.PARTITIONS,
                Input.PARTITIONS,
                COMMIT_INTERVAL,
                StreamsCandidate.mapping(service::call),
                clients)));
  }

  /**
   * A candidate that uses Confluent's parallel-consumer. Each of its threads calls the service and
   * then blocks until the output is written. It is therefore faster with more threads than the
   * service accepts concurrent calls.
   */
  private static Candidate parallelConsumer(
      String name, int threads, SlowService service, ClientSettings clients) {
    return new ParallelConsumerCandidate(name, service::call, threads, COMMIT_INTERVAL, clients);
  }

  /** The thread counts to compare: one, two, and one per core up to the number of partitions. */
  private static IntStream threadCounts() {
    int cores = Math.min(Runtime.getRuntime().availableProcessors(), Input.PARTITIONS);
    return IntStream.of(1, 2, cores).distinct();
  }

  private static List<Candidate> streams(
      String suffix, Duration commitInterval, Step step, ClientSettings clients) {
    return threadCounts()
        .mapToObj(
            threads ->
                new StreamsCandidate(
                    StreamsCandidate.PREFIX + threads + suffix,
                    threads,
                    commitInterval,
                    step,
                    clients))
        .flatMap(streams -> streams.withEachSetting().stream())
        .toList();
  }
}
