package io.hamstring.recovery.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ChangelogReader.Progress;
import io.hamstring.recovery.client.ChangelogReader.Stop;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scans a changelog whose history is too large for the memory, which takes several passes. */
class ChangelogScanTest {

  private static final ChangelogReader.Topic TOPIC = new ChangelogReader.Topic("id", 1 << 20, null);
  private static final LatestChanges.Room ROOM = new LatestChanges.Room(10_000, 0, false);

  private final List<StateSnapshot.Change> log = new ArrayList<>();
  private final ChangelogScan scan =
      new ChangelogScan(
          new ChangelogScan.Request(new Partition("log", 0), null, true, FoundState.NOTHING));

  ChangelogScanTest() {
    var history = StateSnapshot.EMPTY.open();
    for (int key = 0; key < 200; key++) {
      history.put("key" + key, new byte[100]);
    }
    var current = StateSnapshot.EMPTY.open();
    current.putText("last", "1");
    history.snapshot().changesSince(StateSnapshot.EMPTY, log::add);
    StateSnapshot.EMPTY.changesSince(history.snapshot(), log::add);
    current.snapshot().changesSince(StateSnapshot.EMPTY, log::add);
  }

  @Test
  void aFirstPassThatAStaleLeaderHasServedIsRepeated() {
    var end = new LogEnd(log.size(), 1);

    assertThat(scan.verify(read(log.size() - 1), end))
        .isEqualTo(new ChangelogScan.Unverified(log.size() - 1));

    var repeated = read(log.size());
    assertThat(scan.verify(repeated, end)).isSameAs(repeated);
    assertThat(repeated.content().open().getText("last")).isEqualTo("1");
  }

  /** Reads all passes. Those after the first one reach the end of the log. */
  private ChangelogScan.Finished read(int endOfFirstPass) {
    assertThat(passUpTo(endOfFirstPass)).isInstanceOf(ChangelogScan.Postponed.class);
    ChangelogScan.Outcome outcome;
    do {
      outcome = passUpTo(log.size());
    } while (outcome instanceof ChangelogScan.Postponed);
    return (ChangelogScan.Finished) outcome;
  }

  private ChangelogScan.Outcome passUpTo(int end) {
    scan.continueIn(TOPIC, ROOM);
    for (int offset = 0; offset < end; offset++) {
      scan.add(new ChangelogReader.Entry(offset, log.get(offset), null));
    }
    return scan.stopAt(new Progress(end, Stop.END)).orElseThrow();
  }
}
