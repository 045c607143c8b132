package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.FencingStatus.GhostKind;
import io.hamstring.operator.telemetry.FencingStatus.GhostMember;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Without a watch, the operator misses new pods and keeps deleted ones. */
class UnwatchedPodsTest {

  private final PolledStage stage = new PolledStage();

  UnwatchedPodsTest() {
    stage.worker("w-0").report().owning(0).owning(1);
    stage.run(10);
  }

  private void run(boolean podsWatched, GhostKind... kinds) {
    var member = new GroupMember("m", "hamstring_security_w-7_1", "c", "/127.0.0.1", Set.of());
    var ghosts = Stream.of(kinds).map(kind -> new GhostMember(kind, member, T0)).toList();
    stage.findGhosts(new FencingStatus(ghosts, List.of(), podsWatched));
    stage.run(120);
  }

  private String condition() {
    return stage.condition("GhostMember");
  }

  @ParameterizedTest
  @EnumSource(names = "LISTED_TWICE", mode = EnumSource.Mode.EXCLUDE)
  void noMemberIsAGhostUntilTheWatchIsBack(GhostKind kind) {
    run(false, kind);
    assertThat(condition())
        .startsWith("Unknown PodsNotWatched")
        .contains("list and watch on pods", "namespace security");
    assertThat(stage.raised()).isEmpty();

    run(true, kind);
    assertThat(condition()).startsWith("True");
  }

  @Test
  void theAdviceOfAnEarlierOperatorToRemoveAWorkerEnds() {
    run(true, GhostKind.UNKNOWN_WORKER);
    stage.restartOperator();
    run(false, GhostKind.UNKNOWN_WORKER);
    assertThat(condition()).startsWith("Unknown PodsNotWatched");

    run(true);
    assertThat(condition()).startsWith("False");
  }

  @Test
  void aMemberThatIsListedTwiceIsReportedWhileThatLasts() {
    run(false, GhostKind.UNKNOWN_WORKER, GhostKind.LISTED_TWICE);
    assertThat(condition()).startsWith("True MemberListedTwice");

    run(false, GhostKind.UNKNOWN_WORKER);
    assertThat(condition()).startsWith("Unknown PodsNotWatched");
  }

  @Test
  void aWorkerThatVanishesMayHaveBeenDeletedAndIsNoLoss() {
    run(false);
    stage.worker("w-0").freeze();
    stage.worker("w-0").leaveGroup();
    run(false);
    assertThat(stage.losses()).isEmpty();

    run(true);
    assertThat(stage.losses()).as("its pod still exists").hasSize(1);
  }
}
