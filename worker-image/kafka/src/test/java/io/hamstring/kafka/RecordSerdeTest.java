package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hamstring.recovery.failure.FailureCause;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageTestDriver;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what the failures of a serde say about their cause. */
class RecordSerdeTest {

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of(new SerializationException("Unknown magic byte!"), FailureCause.RECORD),
        Arguments.of(new UncheckedIOException(new EOFException()), FailureCause.RECORD),
        Arguments.of(
            new SerializationException("no schema", new ConnectException()), FailureCause.OUTAGE),
        Arguments.of(
            new IllegalStateException(new ProcessorUnavailableException("down", null)),
            FailureCause.OUTAGE),
        Arguments.of(
            new SerializationException("no schema", new SocketTimeoutException()),
            FailureCause.TIMEOUT),
        Arguments.of(
            new SerializationException("no schema", new IOException("status 500")),
            FailureCause.UNKNOWN),
        Arguments.of(new AuthenticationException("401"), FailureCause.UNKNOWN));
  }

  @Test
  void aReplayedRecordIsReadAsOneOfItsFirstTopic() {
    Deserializer<String> topicName = (topic, bytes) -> topic;
    var values = Serdes.serdeFrom(Serdes.String().serializer(), topicName);
    var dead = StageTestDriver.of((record, output) -> {}).input("dead");

    var read = new RecordSerde<>(values, values).value(dead.replayedRecord("refunds", null, "1"));

    assertThat(read).isEqualTo("refunds");
  }

  @ParameterizedTest
  @MethodSource("failures")
  void onlyBytesThatCannotBeReadAreTheFaultOfTheRecord(
      RuntimeException failure, FailureCause cause) {
    Deserializer<String> failing =
        (topic, bytes) -> {
          throw failure;
        };
    var serde =
        new RecordSerde<>(Serdes.String(), Serdes.serdeFrom(Serdes.String().serializer(), failing));

    var thrown =
        catchThrowable(
            () -> serde.value(new SimulatedRecord(new Partition("in", 0), 0, new byte[1])));

    assertThat(thrown).isSameAs(failure);
    assertThat(FailureCause.of(thrown)).isEqualTo(cause);
  }
}
