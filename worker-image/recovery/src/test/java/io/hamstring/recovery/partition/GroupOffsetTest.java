package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Partition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupOffsetTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a crash before the first delivery was committed, owner=former,                      7",
    "a crash after a delivery,                        owner=former first=2 delivered=7,  2",
    "a crash after records were left out,             owner=former first=unknown,       -1",
    "an offset that a tool has set,                   '',                               -1",
    "a second assignment to this worker,              owner=own,                        -1"
  })
  void aCrashedOwnerHasBegunToDeliverAtItsOffset(String situation, String found, long first) {
    var metadata = OffsetMetadata.parse(found);
    var crashes = new CrashTracker("own", () -> "1", 3);
    crashes.continueFrom(metadata.crashMark(), 7, 20, false);
    var offset = new GroupOffset("balances", new Partition("payments", 0));
    offset.continueFrom(Position.at(7), metadata);

    offset.offsetCommitted(offset.with(Position.at(7), crashes.startMark()));

    assertThat(offset.inputPosition().firstOffset()).as(situation).isEqualTo(first);
  }
}
