package io.hamstring.bench.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class TimedSenderTest {

  private static final ProducerRecord<String, String> RECORD = new ProducerRecord<>("in", "a");

  private final MockProducer<String, String> producer =
      new MockProducer<>(false, null, new StringSerializer(), new StringSerializer());
  private final TimedSender sender = new TimedSender();

  @Test
  void theLongestDelayCountsFromTheOldestEvent() {
    long now = System.currentTimeMillis();
    sender.send(producer, RECORD, now - Duration.ofHours(1).toMillis(), now);
    sender.send(producer, RECORD, now, now);
    producer.flush();

    assertThat(producer.history()).hasSize(2);
    assertThat(sender.longestDelay()).isGreaterThanOrEqualTo(Duration.ofHours(1));
  }

  @Test
  void aLaterSuccessDoesNotHideAFailedRecord() {
    var failure = new KafkaException("refused");
    sender.send(producer, RECORD, 0, 0);
    sender.send(producer, RECORD, 0, 0);
    producer.errorNext(failure);
    producer.flush();

    assertThatIllegalStateException().isThrownBy(sender::longestDelay).withCause(failure);
  }
}
