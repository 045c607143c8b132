package io.hamstring.contract.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeChainTest {

  private static final TimeChain CHAIN =
      new TimeChain(
          List.of("orders"),
          List.of(
              new TimeChain.Upstream("first", "a group\n", List.of("a", "b"), "between", false),
              new TimeChain.Upstream("second", "group", List.of("c"), "sorted", true)),
          List.of("out"),
          1_000,
          true,
          OptionalLong.empty());

  @Test
  void readsWhatItWrites() {
    assertThat(TimeChain.parse(CHAIN.format())).hasValue(CHAIN);
    assertThat(TimeChain.NONE.format()).isEmpty();
    assertThat(TimeChain.parse("")).hasValue(TimeChain.NONE);
  }

  @Test
  void ignoresWhatALaterReleaseAdds() {
    assertThat(TimeChain.parse(CHAIN.format().replace("\n", " more\nkeyword 1\n"))).hasValue(CHAIN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"source", "allowance many", "upstream first Z3JvdXA= a", "upstream s ! a b"})
  void refusesAMalformedLine(String line) {
    assertThat(TimeChain.parse(line)).isEmpty();
  }
}
