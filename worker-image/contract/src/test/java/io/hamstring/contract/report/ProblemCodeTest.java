package io.hamstring.contract.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProblemCodeTest {

  /** A report contains both names, and readers of any release expect them to match. */
  @Test
  void everyConstantOfAReportHasAGeneralCodeWithItsName() {
    assertThat(
            Stream.<Enum<?>[]>of(
                    FailureKind.values(), WaitReason.values(), WorkerProblem.Kind.values())
                .flatMap(Stream::of))
        .allSatisfy(
            constant -> assertThat(ProblemCode.firstOf(constant)).hasToString(constant.name()));
  }

  @Test
  void theTableAgreesWithTheReasonOnWhichATrialFails() {
    assertThat(ProblemCode.values())
        .filteredOn(code -> code.waitReason() != null && !code.name().startsWith("TABLE_"))
        .allSatisfy(
            code ->
                assertThat(code.has(ProblemCode.Trait.FAILS_TRIAL))
                    .isEqualTo(code.waitReason() == WaitReason.POISON_RECORD));
  }

  @Test
  void aCauseThatDescribesNoWaitIsIgnored() {
    var cause = ProblemCode.LONG_CALL;
    var wait = new PartitionWait(WaitReason.LEADER, 5, null, Instant.EPOCH, cause, null, null);

    assertThat(wait.general()).isEqualTo(ProblemCode.LEADER);
    assertThat(new LookupReport.Wait(cause, null, Instant.EPOCH).cause()).isNull();
  }

  @Test
  void theOutermostAttachedCodeApplies() {
    var inner = ProblemCode.DATABASE_BUSY.attachTo(new IllegalStateException("busy"));

    assertThat(ProblemCode.attachedTo(new RuntimeException(inner)))
        .contains(ProblemCode.DATABASE_BUSY);
    assertThat(
            ProblemCode.attachedTo(
                ProblemCode.DATABASE_BEHIND.attachTo(new RuntimeException(inner))))
        .contains(ProblemCode.DATABASE_BEHIND);
    assertThat(ProblemCode.attachedTo(new RuntimeException("DATABASE_BUSY"))).isEmpty();
    assertThat(ProblemCode.attachedTo(null)).isEmpty();
  }
}
