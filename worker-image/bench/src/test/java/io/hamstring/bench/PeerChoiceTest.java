package io.hamstring.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.bench.RoundRunner.Entry;
import io.hamstring.bench.measure.Throughput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerChoiceTest {

  private final Schedule schedule = Schedule.of(Workload.TRANSFORM, 5, Duration.ofSeconds(3), true);
  private final List<Entry<Throughput>> entries = new ArrayList<>();
  private final List<Duration> windows = new ArrayList<>();

  @Test
  void eachPeerKeepsItsFastestSetting() throws IOException {
    add("default", 100, 1);
    add("streams1", 200, 1);
    add("streams2-batch", 300, 1);
    add("serial100", 500, 1);
    add("serial100x2", 400, 1);

    assertThat(choose(Workload.TRANSFORM, 100, schedule))
        .containsExactly("default", "streams2-batch", "serial100");
    assertThat(windows).hasSize(15).containsOnly(Duration.ofSeconds(1));
  }

  @Test
  void ordersKeepOneSettingForEachNumberOfThreads() throws IOException {
    add("default", 100, 1);
    add("threads2", 100, 1);
    add("streams1", 100, 1);
    add("streams1-linger", 200, 1);
    add("streams2", 400, 1);
    add("streams2-linger", 300, 1);

    assertThat(choose(Workload.ORDERS, 1_000, schedule))
        .containsExactly("default", "threads2", "streams1-linger", "streams2");
  }

  @Test
  void countsAlsoKeepTheSettingWithTheLeastCpuTime() throws IOException {
    add("default", 100, 5);
    add("streams1", 200, 3);
    add("streams1-batch", 250, 4);
    add("streams2", 300, 6);

    assertThat(choose(Workload.STATEFUL, 100, schedule))
        .containsExactly("default", "streams1", "streams2");
  }

  @Test
  void allStayIfThereIsNoRatioForTheirSize() throws IOException {
    add("default", 100, 1);
    add("baseline", 100, 1);
    add("streams1", 200, 1);
    add("streams2", 300, 1);

    assertThat(choose(Workload.TRANSFORM, 500, schedule)).hasSize(4);
  }

  @Test
  void candidatesThatTheUserNamesAreNotTriedFirst() throws IOException {
    add("default", 100, 1);
    add("streams1", 200, 1);
    add("streams2", 300, 1);

    assertThat(choose(Workload.TRANSFORM, 100, schedule.withoutChoice())).hasSize(3);
    assertThat(windows).isEmpty();
  }

  private void add(String name, double rate, double cpuMicros) {
    entries.add(
        new Entry<>(
            name,
            window -> {
              windows.add(window);
              return new Throughput(name, rate, 1, 1, cpuMicros, 1, 1, 10);
            }));
  }

  private List<String> choose(Workload workload, int size, Schedule used) throws IOException {
    var out = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    var runner =
        new RoundRunner<Throughput>(
            workload.toString(), out, Throughput::recordsPerSecond, Throughput::candidate);
    var choice =
        new PeerChoice<>(runner, rounds -> Ratio.of(new WorkloadResult(workload, size, rounds)));
    return choice.choose(entries, used).stream().map(Entry::name).toList();
  }
}
