package io.hamstring.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.health.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LivenessCheckTest {

  /** An informer that has never got its list. */
  private record Unsynced(boolean isRunning) implements InformerHealthIndicator {

    @Override
    public boolean hasSynced() {
      return false;
    }

    @Override
    @SuppressWarnings("removal")
    public boolean isWatching() {
      return false;
    }

    @Override
    public Status getStatus() {
      return Status.UNHEALTHY;
    }

    @Override
    public String getTargetNamespace() {
      return "security";
    }
  }

  private static boolean isLiveWith(InformerHealthIndicator informer) {
    return new LivenessCheck(() -> Stream.of(informer), () -> Duration.ZERO).isLive();
  }

  @Test
  void operatorIsNotLiveIfAnInformerHasEndedBeforeItsFirstList() {
    assertThat(isLiveWith(new Unsynced(false))).isFalse();
  }

  @Test
  void operatorIsLiveWhileAnInformerWaitsForAPermission() {
    assertThat(isLiveWith(new Unsynced(true))).isTrue();
  }

  @Test
  void operatorIsNotLiveWhileASharedThreadIsBlocked() {
    var release = new CompletableFuture<Void>();
    try (var thread = new TaskThread("shared")) {
      var check = new LivenessCheck(Stream::empty, () -> thread.busyFor().multipliedBy(10_000));
      assertThat(check.isLive()).isTrue();

      thread.execute(release::join);
      await().until(() -> !check.isLive());

      release.complete(null);
      await().until(check::isLive);
    }
  }
}
