package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.operator.HamstringOperator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A spec with a new intermediate topic, while Kafka does not respond to the operator. */
@Tag("slow")
class LateKafkaTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(30)).ignoreExceptions();

  private static final String PENDING_CHECK = "must check that the new consumer groups";

  private static final String FIRST =
      """
      kafka: {bootstrapServers: '127.0.0.1:%d'}
      stages:
        - {name: a, replicas: 1, type: custom, processor: {className: a.B}, inputs: {topics: [in]}}
      """;
  private static final String CHAIN =
      FIRST + "  - {name: b, type: custom, processor: {className: a.B}, inputs: {stages: [a]}}\n";

  private final ShiftedClock clock = new ShiftedClock();
  private ServerSocket silentBroker;
  private MockApiServer api;
  private HamstringOperator operator;

  private static final class ShiftedClock extends Clock {

    private volatile Duration shift = Duration.ZERO;

    @Override
    public Instant instant() {
      return Instant.now().plus(shift);
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  @BeforeEach
  void start() throws IOException {
    silentBroker = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    api = new MockApiServer();
    operator = HamstringOperator.start(api.client, MockApiServer.settings(), clock);
  }

  @AfterEach
  void stop() throws Exception {
    operator.close();
    api.close();
    silentBroker.close();
  }

  /**
   * Helm and Flux fail a release, which may include the Kafka cluster, as soon as it is stalled.
   */
  @Test
  void newPipelineIsStalledOnlyAfterKafkaHasHadTimeToStart() {
    apply(CHAIN);

    waitForKafka(Duration.ofMinutes(9));
    assertThat(api.condition("p", "Stalled")).isEqualTo("False NotStalled");
    assertThat(api.condition("p", "Ready")).isEqualTo("False RolloutInProgress");

    clock.shift = Duration.ofMinutes(11);
    EVENTUALLY.until(() -> api.condition("p", "Stalled").equals("True ApplyFailed"));
    assertThat(api.full("p", "Stalled").message).contains(PENDING_CHECK);
    assertThat(api.condition("p", "Ready")).isEqualTo("False ApplyFailed");
    assertThat(api.deployment("p-a")).isNull();
  }

  @Test
  void previousSpecIsStillEnforced() {
    apply(FIRST);
    apply(CHAIN);
    waitForKafka(Duration.ofMinutes(1));

    api.unlockedDeployment("p-a")
        .edit(live -> live.edit().editSpec().withReplicas(0).endSpec().build());

    EVENTUALLY.until(() -> api.deployment("p-a").getSpec().getReplicas() == 1);
    assertThat(api.deployment("p-b")).isNull();
  }

  private void apply(String spec) {
    api.apply("p", spec.formatted(silentBroker.getLocalPort()));
    long generation = api.pipeline("p").getMetadata().getGeneration();
    EVENTUALLY.until(() -> api.pipeline("p").getStatus().observedGeneration == generation);
  }

  private void waitForKafka(Duration time) {
    clock.shift = time;
    EVENTUALLY.until(() -> api.full("p", "Ready").message.contains(PENDING_CHECK));
  }
}
