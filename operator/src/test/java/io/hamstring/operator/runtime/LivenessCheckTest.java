package io.hamstring.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LivenessCheckTest {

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
