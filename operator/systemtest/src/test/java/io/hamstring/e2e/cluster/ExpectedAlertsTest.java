package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shared check fails for each way in which the alerts of an incident can be wrong. */
class ExpectedAlertsTest {

  private static final ExpectedAlerts BLOCK = ExpectedAlerts.afterMinutes(1, "PartitionBlocked");

  private static ExpectedAlerts.Fired fired(String name, int afterMinutes, int changes) {
    return new ExpectedAlerts.Fired("Hamstring" + name, Duration.ofMinutes(afterMinutes), changes);
  }

  @Test
  void oneAlertThatBeginsInTimeAndEndsPasses() {
    BLOCK.assertAreExactly(List.of(fired("PartitionBlocked", 2, 2)));
    ExpectedAlerts.NONE.assertAreExactly(List.of());
  }

  @Test
  void aMissingAlertFails() {
    assertThatThrownBy(() -> BLOCK.assertAreExactly(List.of()))
        .hasMessageContaining("HamstringPartitionBlocked");
  }

  @Test
  void aSecondAlertFails() {
    var both = List.of(fired("PartitionBlocked", 1, 2), fired("FallingBehind", 7, 2));

    assertThatThrownBy(() -> BLOCK.assertAreExactly(both)).hasMessageContaining("FallingBehind");
    assertThatThrownBy(() -> ExpectedAlerts.NONE.assertAreExactly(both))
        .hasMessageContaining("FallingBehind");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void anAlertThatStaysOrReturnsFails(int changes) {
    assertThatThrownBy(() -> BLOCK.assertAreExactly(List.of(fired("PartitionBlocked", 1, changes))))
        .hasMessageContaining("began once and ended");
  }

  @Test
  void aLateAlertFails() {
    assertThatThrownBy(() -> BLOCK.assertAreExactly(List.of(fired("PartitionBlocked", 30, 2))))
        .hasMessageContaining("began within");
  }
}
