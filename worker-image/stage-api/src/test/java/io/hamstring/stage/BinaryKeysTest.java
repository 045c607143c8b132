package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keys that are not text, such as those of Kafka's LongSerializer. */
class BinaryKeysTest {

  private static final byte[] FIVE = "5".getBytes(UTF_8);

  private static byte[] number(long key) {
    return ByteBuffer.allocate(Long.BYTES).putLong(key).array();
  }

  @Test
  void eachKeyHasItsOwnEntry() throws Exception {
    var driver =
        StageTestDriver.withState(
            (record, store, output) -> {
              var before = store.getText(record.key());
              store.putText(record.key(), before == null ? record.text() : before + record.text());
              output.send(record.key(), store.getText(record.key()));
            });
    var records =
        LongStream.range(0, 2_000)
            .mapToObj(i -> driver.binaryRecord(number(i % 1_000), FIVE))
            .toList();

    var outputs = driver.process(records).outputs();

    assertThat(outputs.subList(0, 1_000)).extracting(OutputRecord::text).containsOnly("5");
    assertThat(outputs.subList(1_000, 2_000)).extracting(OutputRecord::text).containsOnly("55");
  }

  static Stream<StatefulStageProcessor> lossyStages() {
    return Stream.of(
        StatefulStageProcessor.of((record, store, output) -> store.putText(record.keyText(), "")),
        StatefulStageProcessor.of((record, store, output) -> store.get("of " + record.keyText())),
        StatefulStageProcessor.of(
            (record, store, output) -> store.delete(record.keyText().getBytes(UTF_8))),
        (batch, store) -> {
          store.putText(batch.records().get(0).keyText(), "");
          return new Result.Builder().reject(batch.records().get(0), "unwanted").build();
        });
  }

  @ParameterizedTest
  @MethodSource("lossyStages")
  void stageThatLosesBytesOfAKeyFails(StatefulStageProcessor stage) throws Exception {
    var driver = StageTestDriver.ofBatches(stage);
    driver.process(List.of(driver.binaryRecord(number(127), FIVE)));
    driver.process(List.of(driver.record("a real \ufffd", "5")));

    assertThatThrownBy(() -> driver.process(List.of(driver.binaryRecord(number(128), FIVE))))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("use key() instead of keyText()");
  }

  @Test
  void textOfAKeyMayBeUsedOutsideTheStore() throws Exception {
    var driver =
        StageTestDriver.withState(
            (record, store, output) -> store.putText(record.key(), record.keyText()));
    var key = new byte[] {(byte) 0xef, (byte) 0xbf, (byte) 0xbd, (byte) 0x80};

    driver.process(List.of(driver.binaryRecord(key, FIVE)));

    assertThat(driver.store().getText(key)).isEqualTo("\ufffd\ufffd");
  }
}
