package io.hamstring.contract.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimerIdTest {

  private static String id(String key, String name, long time) {
    return TimerId.of(key.getBytes(UTF_8), name, time);
  }

  @Test
  void differsWithKeyNameAndTime() {
    assertThat(List.of(id("ab", "c", 1), id("a", "bc", 1), id("ab", "d", 1), id("ab", "c", 2)))
        .doesNotHaveDuplicates()
        .allMatch(TimerId::isValid);
  }

  @Test
  void theIdOfAnOutputIsNoListOfSourceRecords() {
    var output = new TimerOutputId("sorted-1", 2, id("k", "n", 5), 7, 3);

    assertThat(TimerOutputId.parse(output.encoded())).hasValue(output);
    assertThat(TimerOutputId.parse("sorted-1-2-7/3")).isEmpty();
  }
}
