package io.hamstring.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

/** How long the lookup of a topic continues after slow brokers have missed the first attempt. */
class RoutedTopicsTest {

  private static final Duration EXTRA_TIME = Duration.ofMinutes(1);
  private static final KafkaException NO_RESPONSE = new TimeoutException("no response");
  private static final KafkaException MISSING =
      new TimeoutException("not present", new UnknownTopicOrPartitionException());

  @Test
  void lookupContinuesUntilTheTopicIsCreated() {
    var failures = new ArrayDeque<>(List.of(NO_RESPONSE, NO_RESPONSE, MISSING));

    assertThat(RoutedTopics.isMissing(() -> Optional.ofNullable(failures.poll()), EXTRA_TIME))
        .isFalse();
    assertThat(failures).isEmpty();
  }

  @Test
  void refusalEndsTheLookup() {
    var refusal = new TopicAuthorizationException("denied");
    var failures = new ArrayDeque<>(List.of(NO_RESPONSE, refusal, refusal));

    assertThat(RoutedTopics.isMissing(() -> Optional.ofNullable(failures.poll()), EXTRA_TIME))
        .isFalse();
    assertThat(failures).containsExactly(refusal);
  }

  @Test
  void quickBrokersGetNoExtraTime() {
    var failures = new ArrayDeque<>(List.of(MISSING));

    assertThat(RoutedTopics.isMissing(() -> Optional.ofNullable(failures.poll()), EXTRA_TIME))
        .isTrue();
  }
}
