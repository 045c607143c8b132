package io.hamstring.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.nodes.FaultSchedule.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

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

      assertThat(schedule).extracting(Entry::fault).contains(Fault.values());
      assertThat(overlaps(schedule))
          .hasSizeGreaterThan(5)
          .noneMatch(pair -> pair.earlier().target == pair.later().target);
    }
  }

  @Test
  void theScriptKnowsEachFault() throws IOException {
    var script = Files.readString(Path.of("../../.ci/nodes/fault"));

    assertThat(Fault.values()).allMatch(fault -> script.contains("\n" + fault.id() + "() {"));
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
