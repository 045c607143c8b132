package io.hamstring.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionAbortableException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which failures of a transaction count as a refusal by a broker that responds. */
class WriteProblemsTest {
  private final WriteProblems problems = new WriteProblems(Optional::empty);

  @ParameterizedTest
  @EnumSource(names = {"TRANSACTION_ABORTABLE", "UNKNOWN_SERVER_ERROR"})
  void finalAnswerIsARefusal(Errors error) {
    fail(new KafkaException("error state", error.exception()));

    assertThat(problems.current())
        .singleElement()
        .returns(WorkerProblem.Kind.TRANSACTION_REFUSED, WorkerProblem::kind)
        .matches(problem -> problem.detail().contains(error.message()));
  }

  static Stream<RuntimeException> otherFailures() {
    return Stream.of(
        new TimeoutException("max.block.ms"),
        new TransactionAbortableException("exhausted", new TimeoutException("expired")),
        new TransactionAbortableException("exhausted", Errors.NETWORK_EXCEPTION.exception()),
        Errors.COORDINATOR_NOT_AVAILABLE.exception(),
        Errors.TOPIC_AUTHORIZATION_FAILED.exception(),
        Errors.PRODUCER_FENCED.exception());
  }

  @ParameterizedTest
  @MethodSource("otherFailures")
  void otherFailureEndsARefusal(RuntimeException failure) {
    fail(Errors.TRANSACTION_ABORTABLE.exception());

    fail(failure);

    assertThat(problems.current()).isEmpty();
  }

  private void fail(RuntimeException failure) {
    problems.transactionFailed(KafkaErrorClassifier.toFailedCall(KafkaOperation.COMMIT, failure));
  }
}
