package io.hamstring.kafka.internals;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class CoordinatorBackOffTest {

  @Test
  void pausesGrowOnlyInALongWaitAndRespectTheSetting() throws IOException {
    var bytes = new ByteArraySerializer();
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      var producer =
          new KafkaProducer<>(
              Map.of(
                  "bootstrap.servers",
                  "127.0.0.1:" + server.getLocalPort(),
                  "enable.idempotence",
                  false),
              bytes,
              bytes);
      var backOff = new CoordinatorBackOff(producer);
      producer.close(Duration.ZERO);

      var pauses = LongStream.generate(() -> backOff.nextPause(2)).limit(60).boxed().toList();

      assertThat(pauses.subList(0, 12)).containsOnly(2L);
      assertThat(pauses).isSorted().endsWith(100L, 100L);
      assertThat(backOff.nextPause(500)).isEqualTo(500);
      backOff.reset();
      assertThat(backOff.nextPause(2)).isEqualTo(2);
    }
  }
}
