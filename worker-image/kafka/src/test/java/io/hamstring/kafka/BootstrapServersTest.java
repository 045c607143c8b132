package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.stage.Partition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class BootstrapServersTest {

  private static final String NOBODY = "no-such-host.invalid:9092";

  @TempDir Path folder;
  private final TestKafka kafka;

  BootstrapServersTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @Test
  void oneResolvableBootstrapServerIsEnough() throws Exception {
    var cluster = cluster(NOBODY + "," + kafka.broker().bootstrapServers());

    cluster.openProducer().close(Duration.ofSeconds(5));
    cluster.openConsumer(new IgnoringListener()).close(Duration.ofSeconds(5));
  }

  @Test
  void unresolvableBootstrapServersAreTreatedAsAnOutage() throws Exception {
    var cluster = cluster(NOBODY);

    var output = catchThrowableOfType(KafkaCallException.class, cluster::openProducer);
    var input =
        catchThrowableOfType(
            KafkaCallException.class, () -> cluster.openConsumer(new IgnoringListener()));

    assertThat(output.kind()).isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(input.kind()).isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(output.getMessage()).contains("bootstrap");
  }

  private KafkaClientFactory cluster(String servers) throws IOException {
    var settings =
        TestWorkerSettings.readingFrom(servers, GroupProtocol.CONSUMER, kafka.createTopic(1))
            .settings();
    var restartCounter = RestartCounter.openAndIncrement(folder, Instant.EPOCH);
    return new KafkaClientFactory(
        settings,
        TestWorkerSettings.incarnation("w-0").withRestart(restartCounter.current()),
        restartCounter,
        new SimpleMeterRegistry());
  }

  private static final class IgnoringListener implements RebalanceListener {

    @Override
    public void onPartitionsAssigned(Set<Partition> added) {}

    @Override
    public void onPartitionsRevoked(Set<Partition> taken) {}

    @Override
    public void onPartitionsLost(Set<Partition> gone) {}
  }
}
