package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Workers read every key that the workers and the operator of a release commit. */
class ReleasedOffsetsTest {

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(
      resources = {
        "/released/755dffd0/offsets.csv",
        "/released/3aeccc53/offsets.csv",
        "/released/e1d08bc8/offsets.csv",
        "/released/72e81e18/offsets.csv",
        "/released/5ad05b9d/offsets.csv",
"/released/fb91b753/offsets.csv"
      })
  void noKeyIsLost(String situation, long offset, String metadata) {
    var parsed = OffsetMetadata.parse(metadata);
    var state = FoundState.of(new CommittedOffset(Position.at(offset), metadata));
    var limits = ReplayLimits.parse(metadata, parsed.lookBackFrom());

    var written =
        parsed.encoded()
            + state.encoded(metadata.contains("state=none"))
            + (metadata.contains("replay=") ? limits.encoded() : "");

    assertThat(written.split(" ")).as(situation).containsExactlyInAnyOrder(metadata.split(" "));
  }
}
