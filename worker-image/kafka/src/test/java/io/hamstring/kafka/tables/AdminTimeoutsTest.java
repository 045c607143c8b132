package io.hamstring.kafka.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AdminTimeoutsTest {

  private final AdminTimeouts timeouts = new AdminTimeouts();

  private static long second(int number) {
    return Duration.ofSeconds(number).toNanos();
  }

  @Test
  void theRegularTimeoutReturnsAMinuteAfterTheLastSlowCall() {
    timeouts.timedOut(second(0));
    timeouts.answered(second(100), second(110));
    timeouts.answered(second(169), second(169));
    assertThat(timeouts.isExtended()).isTrue();

    timeouts.answered(second(170), second(170));

    assertThat(timeouts.isExtended()).isFalse();
  }

  @Test
  void aSlowCallThatIsAnsweredDoesNotExtendTheTimeout() {
    timeouts.answered(second(0), second(5));

    assertThat(timeouts.isExtended()).isFalse();
  }

  @Test
  void patienceFollowsSlowBrokersButNotASingleSlowResponse() {
    timeouts.described(second(3));
    assertThat(timeouts.patience()).hasMillis(500);

    timeouts.described(second(4));
    assertThat(timeouts.patience()).hasSeconds(6);

    timeouts.described(1_000_000);
    assertThat(timeouts.patience()).hasMillis(500);
  }
}
