package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.kubelet.LocalPod;
import io.hamstring.cli.runtime.WorkerKiller.KillRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkerKillerTest {

  private static final LocalPod RUNNING = pod("dns-detector-1", "detector", true);
  private static final LocalPod WAITING = pod("dns-detector-0", "detector", false);
  private static final LocalPod OTHER = pod("dns-alerter-0", "alerter", true);

  private final WorkerKiller workerKiller =
      new WorkerKiller(List.of(new KillRequest("detector", 10)));

  private static LocalPod pod(String name, String stage, boolean running) {
    return new LocalPod(
        "security",
        name,
        stage,
        "127.0.0.2",
        running ? Optional.of(1L) : Optional.empty(),
        Path.of("log"));
  }

  @Test
  void killsARunningWorkerOfTheStageWhenDue() {
    assertThat(victim(9, true, RUNNING)).isEmpty();

    assertThat(victim(10, true, OTHER, WAITING, RUNNING)).contains(RUNNING);

    assertThat(workerKiller.pending()).isEmpty();
    assertThat(workerKiller.completed())
        .containsExactly("dns-detector-1 at 10.0 s (requested: detector@10.0)");
    assertThat(victim(60, true, RUNNING)).isEmpty();
  }

  @Test
  void killWaitsUntilAWorkerRuns() {
    assertThat(victim(300, true, OTHER, WAITING)).isEmpty();
  }

  @Test
  void killWaitsUpTo30SecondsForACommitOfItsStage() {
    assertThat(victim(39, false, RUNNING)).isEmpty();
    assertThat(victim(40, false, RUNNING)).isPresent();
  }

  private Optional<LocalPod> victim(int second, boolean hasCommitted, LocalPod... pods) {
    return workerKiller.nextVictim(
        Duration.ofSeconds(second), List.of(pods), stage -> hasCommitted);
  }
}
