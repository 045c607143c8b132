package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.contract.offsets.OffsetMetadata;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Workers read all metadata that the operator of b779c243 has committed for a request. */
class ReleasedReplayOffsetsTest {

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/released/b779c243/replay-offsets.csv")
  void noKeyIsLost(String situation, long offset, String metadata) {
    var own = OffsetMetadata.parse(metadata).encoded();

    var written =
        FoundState.of(offset, metadata).mark().map(mark -> mark.appendTo(own)).orElse(own);

    assertThat(written.split(" ")).as(situation).containsExactlyInAnyOrder(metadata.split(" "));
  }
}
