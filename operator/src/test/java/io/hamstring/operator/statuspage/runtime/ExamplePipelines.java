package io.hamstring.operator.statuspage.runtime;

import io.hamstring.operator.statuspage.PipelineView;
import io.hamstring.operator.statuspage.PipelineView.Health;
import io.hamstring.operator.statuspage.PipelineView.MovedPartition;
import io.hamstring.operator.statuspage.PipelineView.Partition;
import io.hamstring.operator.statuspage.PipelineView.Problem;
import io.hamstring.operator.statuspage.PipelineView.Recovery;
import io.hamstring.operator.statuspage.PipelineView.Sample;
import io.hamstring.operator.statuspage.PipelineView.Stage;
import io.hamstring.operator.statuspage.PipelineView.Takeover;
import io.hamstring.operator.statuspage.PipelineView.Worker;
import io.hamstring.operator.statuspage.PipelineView.WorkerState;
import io.hamstring.operator.telemetry.PipelineKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Pipelines with prepared states for tests of the status page. */
final class ExamplePipelines implements StatusPageServer.Source {

  private static final List<String> STAGES =
      List.of("dns-in", "dga-collector", "dga-filter", "dga-inspector", "dga-detector", "alerter");

  private final Map<PipelineKey, PipelineView> views = new ConcurrentSkipListMap<>();
  private final Instant now = Instant.now();

  @Override
  public List<PipelineView> summaries() {
    return views.values().stream()
        .map(
            view ->
                new PipelineView(
                    view.namespace(),
                    view.name(),
                    view.health(),
                    view.lag(),
                    view.readyWorkers(),
                    view.wantedWorkers(),
                    view.problems(),
                    view.progress(),
                    List.of(),
                    List.of()))
        .toList();
  }

  @Override
  public Optional<PipelineView> details(PipelineKey pipeline) {
    return Optional.ofNullable(views.get(pipeline));
  }

  /** A healthy pipeline, in which a worker of the detector died two minutes ago. */
  ExamplePipelines healthy(String name) {
    return add(name, Health.HEALTHY, 6, List.of());
  }

  /** A pipeline with these problems. */
  ExamplePipelines sick(String name, Health health, Problem... problems) {
    return add(name, health, 6, List.of(problems));
  }

  Problem problem(String stage, String type, String message, int secondsAgo, boolean stopsStage) {
    Integer remedy = message.contains("; ") ? message.indexOf("; ") + 2 : null;
    return new Problem(
        stage, type, message, remedy, now.minusSeconds(secondsAgo), stopsStage, List.of());
  }

  ExamplePipelines add(String name, Health health, int partitions, List<Problem> problems) {
    var stages = new ArrayList<Stage>();
    for (int i = 0; i < STAGES.size(); i++) {
      stages.add(stage(i, partitions, problems));
    }
    var died = now.minusSeconds(128);
    var takeover =
        new Takeover(
            "dga-detector",
            "dga-detector-6b9f-k2x8p",
            "its container exited",
            false,
            died,
            Stream.of(1, 4)
                .map(
                    number ->
                        new MovedPartition(
                            topic(4) + "-" + number,
                            now.minusSeconds(3000),
                            "dga-detector-6b9f-" + (number == 1 ? "7hq4d" : "zt5wn"),
                            died.plusMillis(340)))
                .toList());
    views.put(
        new PipelineKey("security", name),
        new PipelineView(
            "security",
            name,
            health,
            stages.stream().mapToLong(Stage::lag).sum(),
            8,
            8,
            problems,
            null,
            stages,
            List.of(takeover)));
    return this;
  }

  /** A pipeline with branches, a shortcut, a loop and a shared dead-letter topic. */
  void branched(String name) {
    var stages =
        List.of(
            stage(
                "enrich",
                List.of("orders", "orders-retry"),
                List.of("small", "large-orders", "audit-log")),
            stage("check", List.of("small"), List.of("checked", "orders-retry")),
            stage(
                "count",
                List.of("checked", "orders", "customers"),
                List.of("order-counts", "audit-log")));
    var problems = List.of(problem("enrich", "ProcessorUnavailable", "", 5, false));
    views.put(
        new PipelineKey("security", name),
        new PipelineView(
            "security", name, Health.DEGRADED, 0L, 3, 3, problems, null, stages, List.of()));
  }

  /** Two inputs and two branches, in an order that crosses their edges. A worker is recovering. */
  void payments(String name) {
    var toLedger = "pipeline-custom_to_custom-ledger";
    var recovering = List.of(new Recovery("ledger", "MEMBERSHIP_LOST", now, null));
    var stages =
        List.of(
            stage("ledger", List.of(toLedger), List.of("balances"), "ledger-dead", recovering),
            stage("review", List.of("suspicious", "rules"), List.of("cases"), null, List.of()),
            stage(
                "check",
                List.of("payments"),
                List.of("suspicious", toLedger),
                "invalid-payments",
                List.of()),
            stage("refund", List.of("refunds"), List.of(toLedger), "invalid-refunds", List.of()));
    views.put(
        new PipelineKey("security", name),
        new PipelineView(
            "security", name, Health.HEALTHY, 0L, 4, 4, List.of(), null, stages, List.of()));
  }

  /** One stage with a long name and no ready worker. Two of its workers have just died. */
  void withoutWorkers(String name) {
    var stage = "customer-order-totals";
    var problems =
        List.of(
            problem(stage, "WorkersNotReady", "0/4 workers ready; inspect its pods", 20, true),
            problem(stage, "PoisonRecords", "1 record was sent to orders-dead", 200, false));
    var moved = List.of(new MovedPartition("orders-0", now.minusSeconds(50), stage, now));
    var takeovers =
        Stream.of(12, 2)
            .map(
                age -> new Takeover(stage, stage, "it exited", false, now.minusSeconds(age), moved))
            .toList();
    var lastMinute =
        history(0, 0).stream().filter(one -> one.at().isAfter(now.minusSeconds(60))).toList();
    var stages =
        List.of(
            new Stage(
                stage,
                "custom",
                List.of("orders"),
                List.of("customer-totals"),
                "orders-dead",
                List.of(),
                4,
                0,
                0L,
                lastMinute,
                List.of(new Worker(stage + "-5c77d8b6f4-x9vzq", WorkerState.STARTING, 3)),
                List.of(new Partition("orders", 0, 0L, null, null, null, null)),
                List.of(),
                null));
    views.put(
        new PipelineKey("security", name),
        new PipelineView(
            "security", name, Health.FAILING, 0L, 0, 4, problems, null, stages, takeovers));
  }

  private Stage stage(String name, List<String> inputs, List<String> outputs) {
    return stage(name, inputs, outputs, "orders-dead", List.of());
  }

  private Stage stage(
      String name,
      List<String> inputs,
      List<String> outputs,
      String deadLetterTopic,
      List<Recovery> recoveries) {
    var partition = new Partition(inputs.get(0), 0, 90_112L, name, now, null, null);
    return new Stage(
        name,
        "custom",
        inputs,
        outputs,
        deadLetterTopic,
        List.of(),
        1,
        1,
        0L,
        history(0, 0),
        List.of(new Worker(name, WorkerState.ACTIVE, 0)),
        List.of(partition),
        recoveries,
        null);
  }

  private static String topic(int stage) {
    return stage == 0
        ? "hamstring_input-dns"
        : stage == STAGES.size() ? "hamstring_alerts" : "pipeline-" + STAGES.get(stage);
  }

  private Stage stage(int index, int partitions, List<Problem> problems) {
    var name = STAGES.get(index);
    var problem = problems.stream().filter(one -> name.equals(one.stage())).findFirst();
    var isStopped = problem.map(Problem::stopsStage).orElse(false);
    var isHeld = problem.map(one -> one.type().equals("PartitionStalled")).orElse(false);
    var pods =
        name.equals("dga-detector")
            ? List.of("7hq4d", "k2x8p", "zt5wn").stream().map(id -> name + "-6b9f-" + id).toList()
            : List.of(name + "-5c77-x9vzq");
    var lag = isStopped ? 90_112L : isHeld ? 4_210L : 0L;
    return new Stage(
        name,
        name.substring(name.indexOf('-') + 1),
        List.of(topic(index)),
        List.of(topic(index + 1)),
        null,
        problem.filter(one -> one.type().equals("TopicMissing")).isPresent()
            ? List.of(topic(index))
            : List.of(),
        pods.size(),
        pods.size(),
        lag,
        history(index, isStopped || isHeld ? lag : 0),
        pods.stream()
            .map(
                pod ->
                    new Worker(
                        pod,
                        isStopped ? WorkerState.RECOVERING : WorkerState.ACTIVE,
                        pod.endsWith("k2x8p") ? 1 : 0))
            .toList(),
        IntStream.range(0, partitions)
            .mapToObj(
                number ->
                    new Partition(
                        topic(index),
                        number,
                        isStopped ? lag / partitions : isHeld && number == 3 ? lag : 0,
                        pods.get(number % pods.size()),
                        now.minusSeconds(
                            pods.get(number % pods.size()).endsWith("k2x8p") ? 95 : 3000),
                        isStopped || isHeld && number == 3 ? problem.get().since() : null,
                        isHeld && number == 3 ? "UNSTABLE_OFFSET" : null))
            .toList(),
        List.of(),
        null);
  }

  /** A small peak after the death of the detector's worker, and a growing lag at the end. */
  private List<Sample> history(int stage, long lag) {
    return IntStream.rangeClosed(0, 59)
        .mapToObj(
            i -> {
              var second = -590 + i * 10;
              var sinceDeath = second + 128;
              var peak = stage == 4 && sinceDeath >= 0 ? Math.max(0, 900 - sinceDeath * 22) : 0;
              var waiting = lag * Math.max(0, second + 300) / 300 + peak + (i * 7 + stage) % 5 * 6;
              return new Sample(now.plusSeconds(second), waiting, 1_000_000L + i * 12_400L);
            })
        .toList();
  }
}
