package io.hamstring.jdbc.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.stage.ProcessorUnavailableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

class SqlFailuresTest {

  @Test
  void aTransactionThatCannotBeginNamesItsRootCause() {
    var wrapped =
        new IllegalStateException(
            "could not open", new IllegalArgumentException("no tenant identifier"));

    assertThat(SqlFailures.unavailable(wrapped))
        .hasMessageContainingAll("could not open", "no tenant identifier");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GetNewMultiXactId", "GetNewTransactionId"})
  void aServerWithoutTransactionIdsBlamesNoRecord(String routine) {
    var error =
        new ServerErrorMessage("SERROR\0C54000\0Mnot accepting commands\0R" + routine + "\0");

    assertThat(SqlFailures.outcomeOf(new PSQLException(error)))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContainingAll("The database is busy", "not accepting commands")
        .satisfies(
            thrown ->
                assertThat(ProblemCode.attachedTo(thrown)).contains(ProblemCode.DATABASE_BUSY));
  }
}
