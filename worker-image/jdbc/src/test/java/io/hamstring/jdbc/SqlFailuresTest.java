package io.hamstring.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SqlFailuresTest {

  @Test
  void aTransactionThatCannotBeginNamesItsRootCause() {
    var wrapped =
        new IllegalStateException(
            "could not open", new IllegalArgumentException("no tenant identifier"));

    assertThat(SqlFailures.unavailable(wrapped))
        .hasMessageContainingAll("could not open", "no tenant identifier");
  }
}
