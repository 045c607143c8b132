package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.context.WorkerEvent.AssignmentChanged;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AssignmentLogTest {

  @Test
  void eachAssignmentChangeIsLoggedOnce() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);

    var partitions = Set.of(Scenario.partition(0));
    assertThat(worker.loggedAssignments)
        .containsExactly(
            new AssignmentChanged(AssignmentChanged.Kind.ASSIGNED, partitions),
            new AssignmentChanged(AssignmentChanged.Kind.REVOKED, partitions));
  }
}
