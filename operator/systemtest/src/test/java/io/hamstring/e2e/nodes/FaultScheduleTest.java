package io.hamstring.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.nodes.FaultSchedule.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultScheduleTest {

  private static final int TWENTY_MINUTES = 1200;

  @Test
  void aSeedRepeatsItsSchedule() {
    assertThat(FaultSchedule.draw(1, TWENTY_MINUTES))
        .isEqualTo(FaultSchedule.draw(1, TWENTY_MINUTES))
        .isNotEqualTo(FaultSchedule.draw(2, TWENTY_MINUTES));
  }

  @Test
  void eachRunHasAllFaultsAndOnlyThoseOfDifferentTargetsOverlap() {
    for (int seed = 1; seed <= 366; seed++) {
      var schedule = FaultSchedule.draw(seed, TWENTY_MINUTES);

      assertThat(schedule)
          .extracting(Entry::fault)
          .containsAll(Fault.DRAWN)
          .endsWith(Fault.LOSE_LEADERS);
      // The last one waits for all others.
      assertThat(overlaps(schedule.subList(0, schedule.size() - 1)))
          .hasSizeGreaterThan(5)
          .noneMatch(pair -> pair.earlier().target == pair.later().target);
    }
  }

  @Test
  void theScriptKnowsEachFault() throws IOException {
    var script = Files.readString(Path.of("../../.ci/nodes/fault"));

    assertThat(Fault.values()).allMatch(fault -> script.contains("\n" + fault.id() + "() {"));
  }

  @Test
  void aFaultThatHitsNothingIsDrawnAgainAndLeadersAreLostOnlyAlone(@TempDir Path folder)
      throws IOException {
    var script = folder.resolve("fault");
    Files.writeString(script, "#!/bin/sh\necho choice $3\n[ $3 != 7 ] || exit 3\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    var ended = new ArrayList<Span>();
    var schedule =
        List.of(new Entry(0, Fault.KILL_WORKER, 1, 7), new Entry(1, Fault.LOSE_LEADERS, 1, 0));
    var runner = new FaultRunner(script, schedule, ended::add);

    for (double now = 0; !runner.isDone(); now += 0.01) {
      runner.advanceTo(now);
      Thread.yield();
    }

    assertThat(ended)
        .extracting(span -> span.name() + ", " + span.detail())
        .containsExactly("kill_worker, choice 8", "lose_leaders, choice 0");
    assertThat(runner.problems()).isEmpty();
  }

  private record Overlap(Fault earlier, Fault later) {}

  private static List<Overlap> overlaps(List<Entry> schedule) {
    var overlaps = new ArrayList<Overlap>();
    for (var earlier : schedule) {
      for (var later : schedule) {
        if (earlier.at() < later.at() && later.at() < earlier.at() + earlier.seconds()) {
          overlaps.add(new Overlap(earlier.fault(), later.fault()));
        }
      }
    }
    return overlaps;
  }
}
