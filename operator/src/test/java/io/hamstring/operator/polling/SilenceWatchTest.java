package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SilenceWatchTest implements SilenceWatch.Client {

  private final Deque<Runnable> scheduled = new ArrayDeque<>();
  private final List<String> calls = new ArrayList<>();
  private SilenceWatch watch;
  private long responses = 7;

  @BeforeEach
  void start() {
    watch = new SilenceWatch(this, scheduled::add);
    watch.start();
  }

  @Test
  void pollIsAbandonedIfTheProbeGetsNoResponse() {
    passIntervals(3);

    assertThat(calls).containsExactly("probe", "abandon");
    assertThat(scheduled).isEmpty();
    assertThat(watch.end()).isTrue();
  }

  @Test
  void pollContinuesWhileProbesGetResponses() {
    passIntervals(2);
    responses++;
    passIntervals(3);

    assertThat(calls).containsExactly("probe", "probe");
    assertThat(watch.end()).isFalse();
  }

  @Test
  void endedPollIsLeftAlone() {
    passIntervals(2);

    assertThat(watch.end()).isFalse();
    passIntervals(1);

    assertThat(calls).containsExactly("probe");
    assertThat(scheduled).isEmpty();
  }

  private void passIntervals(int count) {
    for (int interval = 0; interval < count; interval++) {
      scheduled.remove().run();
    }
  }

  @Override
  public long responses() {
    return responses;
  }

  @Override
  public void probe() {
    calls.add("probe");
  }

  @Override
  public void abandon() {
    calls.add("abandon");
  }
}
