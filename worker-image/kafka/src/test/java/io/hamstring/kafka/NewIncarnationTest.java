package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewIncarnationTest {

  private static final Incarnation FIRST = TestWorkerSettings.incarnation("w-0").withRestart(1);

  @TempDir Path folder;
  private final List<Incarnation> announced = new ArrayList<>();

  @Test
  void aNewIncarnationIsCountedAndAnnounced() throws IOException {
    var restartCounter = RestartCounter.openAndIncrement(folder, Instant.EPOCH);

    assertThat(cluster(restartCounter).renewIncarnation()).contains(FIRST.withRestart(2));
    assertThat(announced).containsExactly(FIRST.withRestart(2));
    assertThat(RestartCounter.openAndIncrement(folder, Instant.EPOCH).current()).isEqualTo(3);
  }

  @Test
  void theWorkerKeepsItsIdsIfTheNewNumberCannotBeStored() throws IOException {
    var state = folder.resolve("state");
    var restartCounter = RestartCounter.openAndIncrement(state, Instant.EPOCH);
    Files.move(state, folder.resolve("gone"));

    assertThat(cluster(restartCounter).renewIncarnation()).isEmpty();
    assertThat(announced).isEmpty();
    assertThat(restartCounter.current()).isEqualTo(1);
  }

  private KafkaClientFactory cluster(RestartCounter restartCounter) {
    return new KafkaClientFactory(
        TestWorkerSettings.readingFrom("127.0.0.1:1", GroupProtocol.CONSUMER, "in").settings(),
        FIRST,
        restartCounter,
        new SecretFiles(folder),
        new SimpleMeterRegistry(),
        announced::add);
  }
}
