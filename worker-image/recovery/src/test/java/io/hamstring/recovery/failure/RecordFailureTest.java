package io.hamstring.recovery.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.RemoteFailure;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordFailureTest {

  @Test
  void theTypeOfAFailureDoesNotDependOnItsMessage() {
    assertThat(typeOf(new IllegalStateException())).isEqualTo("java.lang.IllegalStateException");
    assertThat(typeOf(new RecordConflictException("order 7: no customer", null)))
        .isEqualTo(RecordConflictException.class.getName());
    assertThat(typeOf(new PythonException("KeyError"))).isEqualTo("KeyError");
  }

  @Test
  void anErrorOfADatabaseHasTheClassOfItsDriver() {
    var error = new SQLException("ERROR: no");

    assertThat(typeOf(new RecordRejectedException("ERROR: no", error)))
        .isEqualTo("java.sql.SQLException");
    assertThat(typeOf(new RecordConflictException("ERROR: no", error)))
        .isEqualTo("java.sql.SQLException");
  }

  @Test
  void aRejectionIsNamedByItsReason() {
    assertThat(DeadLetters.typeOf(new RecordFailure(null, "price: 0", null, 1))).isEqualTo("price");
    assertThat(typeOf(new RecordRejectedException("price: x", new NumberFormatException())))
        .isEqualTo("price");
    assertThat(typeOf(new RecordRejectedException("no price"))).isEqualTo("rejected");
  }

  @Test
  void remoteFailuresAreOfTheSameKindOnlyWithTheSameType() {
    var signatures =
        Stream.of("KeyError", "KeyError", "OperationalError")
            .map(type -> FailureCause.signature(new PythonException(type)))
            .toList();

    assertThat(signatures.get(0)).isEqualTo(signatures.get(1)).isNotEqualTo(signatures.get(2));
  }

  private static String typeOf(Exception thrown) {
    return DeadLetters.typeOf(new RecordFailure(null, FailureCause.describe(thrown), thrown, 1));
  }

  private static final class PythonException extends Exception implements RemoteFailure {

    private static final long serialVersionUID = 1L;

    PythonException(String type) {
      super(type);
    }

    @Override
    public String remoteType() {
      return getMessage();
    }

    @Override
    public Optional<String> remoteStackTrace() {
      return Optional.empty();
    }
  }
}
