package io.hamstring.contract.records;

import static io.hamstring.contract.records.TimeHeader.extend;
import static io.hamstring.contract.records.TimeHeader.origin;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeHeaderTest {

  private final TimeHeader header = new TimeHeader("orders");

  @Test
  void isValidOnlyInItsTopic() {
    var origin = extend(origin("orders", 3, 12_345), 0);
    var value = header.value(1_700_000_000_000L, origin);

    assertThat(value).asString(US_ASCII).isEqualTo("1700000000000 c3df62e5 orders a3 e12345 a0");
    assertThat(header.isValid(value)).isTrue();
    assertThat(TimeHeader.time(value)).isEqualTo(1_700_000_000_000L);
    assertThat(TimeHeader.originIn(value)).isEqualTo(origin);
    assertThat(new TimeHeader("payments").isValid(value)).isFalse();
  }

  @Test
  void originsSortByTopicPartitionOffsetAndOutput() {
    assertThat(
            List.of(
                origin("a", 9, Long.MAX_VALUE),
                origin("a", 10, 9),
                extend(origin("a", 10, 9), 2),
                extend(origin("a", 10, 9), 11),
                origin("a", 10, 10),
                origin("a-b", 0, 0)))
        .isSortedAccordingTo(Arrays::compareUnsigned);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1",
        "1 c3df62e5 ",
        " c3df62e5 o",
        "-1 c3df62e5 o",
        "9999999999999999999 c3df62e5 o"
      })
  void refusesAMalformedValue(String text) {
    assertThat(header.isValid(text.getBytes(US_ASCII))).isFalse();
    assertThat(TimeHeader.originIn(text.getBytes(US_ASCII))).isNull();
  }
}
