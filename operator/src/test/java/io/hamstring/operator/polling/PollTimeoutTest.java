package io.hamstring.operator.polling;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PollTimeoutTest {

  private final PollTimeout timeout = new PollTimeout();

  @Test
  void slowResponseProlongsThePollsUntilTheyAreQuickAgain() {
    assertThat(timeout.pollEnded(ofMillis(4_500), false, ofSeconds(3))).isTrue();
    assertThat(timeout.get()).isEqualTo(ofSeconds(36));
    assertThat(timeout.pollEnded(ofSeconds(40), true, ofMillis(3_010))).isFalse();

    for (int poll = 1; poll < PollTimeout.QUICK_POLLS; poll++) {
      assertThat(timeout.pollEnded(ofMillis(50), true, Duration.ZERO)).isFalse();
    }
    assertThat(timeout.pollEnded(ofMillis(50), true, Duration.ZERO)).isTrue();
    assertThat(timeout.get()).isEqualTo(ofSeconds(5));
  }

  @Test
  void outageMissingLeaderAndOneSlowResponseChangeNothing() {
    assertThat(timeout.pollEnded(ofMillis(4_500), false, Duration.ZERO)).isFalse();
    assertThat(timeout.pollEnded(ofMillis(4_500), true, ofMillis(20))).isFalse();
    assertThat(timeout.pollEnded(ofSeconds(2), true, ofSeconds(1))).isFalse();
  }

  @Test
  void missingLeaderEndsTheLongTimeoutIfTheBrokersAreQuickAgain() {
    timeout.pollEnded(ofSeconds(5), true, ofSeconds(3));
    timeout.pollEnded(ofMillis(50), true, ofMillis(5));

    assertThat(timeout.pollEnded(ofSeconds(36), true, Duration.ZERO)).isTrue();
    assertThat(timeout.pollEnded(ofSeconds(36), true, ofMillis(5))).isTrue();

    assertThat(timeout.get()).isEqualTo(ofSeconds(5));
    assertThat(timeout.pollEnded(ofSeconds(5), true, ofMillis(5))).isFalse();
    assertThat(timeout.pollEnded(ofSeconds(5), true, Duration.ZERO)).isFalse();
  }

  @Test
  void brokersThatStaySlowKeepTheLongTimeout() {
    timeout.pollEnded(ofSeconds(5), true, ofSeconds(3));

    var isNewClient = true;
    for (int poll = 0; poll < 4; poll++) {
      isNewClient =
          timeout.pollEnded(ofSeconds(40), true, isNewClient ? ofSeconds(3) : Duration.ZERO);
      assertThat(timeout.get()).isEqualTo(ofSeconds(36));
    }
  }

  @Test
  void outageEndsTheLongTimeout() {
    timeout.pollEnded(ofSeconds(5), true, ofSeconds(3));

    timeout.pollEnded(ofSeconds(36), false, Duration.ZERO);

    assertThat(timeout.get()).isEqualTo(ofSeconds(5));
  }
}
