package io.hamstring.operator.fencing;

import static io.hamstring.operator.fencing.AdminCallResult.DONE;
import static io.hamstring.operator.fencing.AdminCallResult.NOT_FOUND;
import static io.hamstring.operator.fencing.StageSnapshots.STAGE;
import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.resources.TerminationMessage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FencingTaskTest {

  private static final AdminCallResult FAILED = AdminCallResult.failed("no answer");
  private static final AdminCallResult FORBIDDEN =
      AdminCallResult.forbidden("Write on transactional ids x_*");

  private final FencingTask started =
      FencingTask.start(new DeadWorker(STAGE, "dns-0", 3, FencingCause.TERMINATED), T0);

  @Test
  void doneWhenTheWorkerIsFencedAndRemoved() {
    assertThat(started.isDone()).isFalse();
    assertThat(started.afterAttempt(DONE, DONE, T0))
        .matches(FencingTask::isDone)
        .matches(FencingTask::hasRemovedMember)
        .returns(DONE, FencingTask::lastFailure);
    assertThat(started.afterAttempt(DONE, NOT_FOUND, T0))
        .matches(FencingTask::isDone)
        .returns(false, FencingTask::hasRemovedMember);
  }

  @Test
  void failedCallIsRepeatedForFifteenMinutes() {
    for (var failed :
        new FencingTask[] {
          started.afterAttempt(FAILED, DONE, T0), started.afterAttempt(DONE, FAILED, T0)
        }) {
      assertThat(failed.isDone()).isFalse();
      assertThat(failed.lastFailure()).isEqualTo(FAILED);
      assertThat(failed.retryDelay()).isEqualTo(Duration.ofMillis(50));
    }
    assertThat(started.afterAttempt(FAILED, DONE, T0.plus(Duration.ofMinutes(15))).isDone())
        .as("the broker has ended the transaction by then")
        .isTrue();
  }

  /** By the next attempt it may have joined its group again. */
  @Test
  void workerThatMayLiveIsNotFencedASecondTime() {
    for (var cause : new FencingCause[] {FencingCause.FROZEN, FencingCause.LOST_NODE}) {
      var frozen = FencingTask.start(new DeadWorker(STAGE, "dns-0", 3, cause), T0);

      assertThat(frozen.isDone()).isFalse();
      assertThat(frozen.afterAttempt(FAILED, FAILED, T0).isDone()).isTrue();
    }
  }

  @Test
  void retryDelayGrowsToFiveSeconds() {
    var task = started;
    for (int attempt = 0; attempt < 20; attempt++) {
      task = task.afterAttempt(FAILED, FAILED, T0);
    }

    assertThat(task.retryDelay()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void forbiddenCallIsRetriedAfterThirtySeconds() {
    for (var refused :
        new FencingTask[] {
          started.afterAttempt(FORBIDDEN, DONE, T0), started.afterAttempt(DONE, FORBIDDEN, T0)
        }) {
      assertThat(refused)
          .returns(false, FencingTask::isDone)
          .returns(FORBIDDEN, FencingTask::lastFailure)
          .returns(Duration.ofSeconds(30), FencingTask::retryDelay);
    }
  }

  @Test
  void permissionIsMissingUntilACallSucceedsOrTheDeadlineEnds() {
    var refused = started.afterAttempt(FORBIDDEN, DONE, T0);
    var missing = refused.missingPermissions(List.of());
    assertThat(missing).containsExactly("Write on transactional ids x_*");

    assertThat(refused.afterAttempt(FAILED, DONE, T0).missingPermissions(missing))
        .isEqualTo(missing);
    assertThat(refused.afterAttempt(DONE, DONE, T0).missingPermissions(missing)).isEmpty();
    var deadline = T0.plus(Duration.ofMinutes(15));
    assertThat(refused.afterAttempt(FORBIDDEN, DONE, deadline).missingPermissions(missing))
        .isEmpty();
  }

  @Test
  void taskIsReportedOnceAtTheFirstRefusalOrAtItsEnd() {
    assertThat(started.afterAttempt(DONE, DONE, T0).isReportable()).isTrue();

    var failed = started.afterAttempt(FAILED, FAILED, T0);
    assertThat(failed.isReportable()).isFalse();
    var refused = failed.afterAttempt(DONE, FORBIDDEN, T0);
    assertThat(refused.isReportable()).isTrue();
    var refusedAgain = refused.afterAttempt(DONE, FORBIDDEN, T0);
    assertThat(refusedAgain.isReportable()).isFalse();
    assertThat(refusedAgain.afterAttempt(DONE, DONE, T0).isReportable()).isFalse();
  }

  @Test
  void onlyTheRestartNumberOfATerminationMessageIsUsed() {
    assertThat(TerminationMessage.restartIn("{\"instanceId\":\"x\",\"boot\":7}\n")).isEqualTo(7);
    for (var other : new String[] {null, "", "boot 7", "[]", "{\"boot\":\"x\"}", "{\"boot\":-3}"}) {
      assertThat(TerminationMessage.restartIn(other)).isZero();
    }
  }
}
