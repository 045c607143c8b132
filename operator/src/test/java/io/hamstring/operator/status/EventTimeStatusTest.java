package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.contract.report.TimeReport.Timers;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The delay and the late records of a sorted chain, in the status and the metrics. */
class EventTimeStatusTest {

  private static final String DELAY = "hamstring_stage_event_time_delay_seconds";
  private static final String LATE = "hamstring_stage_late_records";

  private final SimulatedChain chain = SimulatedChain.running();

  private List<String> series(String metric) {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    new PipelineMetrics(registry, () -> Map.of(chain.key(), chain.state()), chain.store(), Set::of);
    return registry
        .scrape()
        .lines()
        .filter(line -> line.startsWith(metric + "{"))
        .map(line -> line.replaceAll(".*stage=\"(\\w+)\"}", "$1"))
        .toList();
  }

  @Test
  void eachStageShowsItsDelayAndASortItsLateRecords() {
    chain.second.input(1).holdsTime = true;
    chain.sort.lateRecords = 4;

    chain.run(30);

    assertThat(chain.status().stages)
        .extracting(stage -> stage.eventTime.delay, stage -> stage.eventTime.lateRecords)
        .containsExactly(tuple("0s", null), tuple("31s", null), tuple("1m1s", 4L));
    assertThat(series(DELAY)).containsExactly("first 0.3", "second 31.2", "sorted 61.2");
    assertThat(series(LATE)).containsExactly("sorted 4.0");
    assertThat(
            Path.of(
                System.getProperty("basedir", "."),
                "../helm/hamstring-operator/files/dashboards/pipelines.json"))
        .content()
        .contains(DELAY + "{", LATE + "{", "_stage_pending_timers{", "_stage_overdue_timers{");
  }

  @Test
  void timersAreSummedOnlyIfEachPartitionReportsThem() {
    chain.second.input(0).timers = new Timers(40, 2, 0, null);
    chain.second.input(1).timers = new Timers(5, 1, 0, null);
    chain.run(30);

    assertThat(chain.status().stages)
        .extracting(stage -> stage.eventTime.pendingTimers, stage -> stage.eventTime.overdueTimers)
        .containsExactly(tuple(null, null), tuple(45L, 3L), tuple(null, null));
    assertThat(series("hamstring_stage_pending_timers")).containsExactly("second 45.0");
    assertThat(series("hamstring_stage_overdue_timers")).containsExactly("second 3.0");

    chain.second.input(1).isOwned = false;
    chain.run(30);

    assertThat(chain.status().stages.get(1).eventTime.pendingTimers).isNull();
    assertThat(series("hamstring_stage_pending_timers")).isEmpty();
  }

  @Test
  void unknownFiguresAreOmitted() {
    chain.first.publishesTime = false;
    chain.sort.hasWorker = false;

    chain.run(30);

    assertThat(chain.status().stages.getFirst().eventTime.delay).isNull();
    assertThat(chain.status().stages.getLast().eventTime.lateRecords).isNull();
    assertThat(series(DELAY)).noneMatch(line -> line.startsWith("first"));
    assertThat(series(LATE)).isEmpty();
  }

  @Test
  void aTimeFrom1970FitsIntoTheStatus() {
    chain.first.input(0).holdsTime = true;
    chain.first.input(0).time = Instant.EPOCH.plusSeconds(60);

    chain.run(30);

    assertThat(chain.status().stages.getFirst().eventTime.delay).isEqualTo("99999h");
  }

  @Test
  void anIdleChainWritesNoStatus() {
    int before = chain.statusWrites();

    chain.run(120);

    assertThat(chain.statusWrites()).isEqualTo(before);
  }

  @Test
  void aRestartedOperatorKeepsTheStoredFiguresUntilItsFirstPoll() {
    chain.restartOperator();

    assertThat(new StatusBuilder(chain.store()).build(chain.state(), Instant.EPOCH).stages)
        .extracting(stage -> stage.eventTime.delay)
        .containsExactly("0s", "0s", "30s");
  }
}
