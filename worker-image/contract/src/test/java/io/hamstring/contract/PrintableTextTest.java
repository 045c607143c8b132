package io.hamstring.contract;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrintableTextTest {

  @Test
  void charactersThatControlATerminalBecomeEscapes() {
    var printable = PrintableText.of("a\u001b[31m\r\n\t\u009b\u007f\u202e\u2028\ud800b");

    assertThat(printable).isEqualTo("a\\x1b[31m\\r\\n\\t\\x9b\\x7f\\u202e\\u2028\\ud800b");
    assertThat(PrintableText.of(printable)).isEqualTo(printable);
  }

  @Test
  void otherTextStaysUnchanged() {
    assertThat(PrintableText.of("bücher <例> \\ 😀")).isEqualTo("bücher <例> \\ 😀");
  }
}
