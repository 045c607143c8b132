package io.hamstring.contract.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Workers understand the metadata that the operator commits for a replay. */
class ReplayMetadataTest {

  private static final String BEFORE =
      new StateMark(7, 0xab)
          .appendTo(
              new OffsetMetadata(
                      "c",
                      "t",
                      3,
                      new CrashMark("w", 3, 2, true, 8),
                      2,
                      "",
                      Deliveries.NONE,
                      SeriesMark.NONE)
                  .encoded());

  @Test
  void skipKeepsTheStateAndForgetsTheCrashes() {
    var metadata = ReplayMetadata.skipped(BEFORE, "r", 7, 9);

    assertThat(OffsetMetadata.parse(metadata).encoded())
        .isEqualTo("cluster=c topic=t of=3 from=9 request=r");
    assertThat(FoundState.of(9, metadata).mark()).contains(new StateMark(9, 0xab));
  }

  @Test
  void skippingATimerKeepsTheStateUntilAWorkerOrAMoveDropsTheRequest() {
    var metadata = ReplayMetadata.timerSkipped(BEFORE, "r", "5-ab");
    var ofWorker = OffsetMetadata.parse(OffsetMetadata.parse(metadata).encoded());

    assertThat(FoundState.of(7, metadata).mark()).contains(new StateMark(7, 0xab));
    assertThat(ofWorker.skippedTimer()).isEqualTo("5-ab");
    assertThat(ofWorker.crashMark().failedAttempts()).isZero();
    assertThat(ofWorker.withoutSkippedTimer().requests()).isEqualTo("request=r");
    assertThat(ReplayMetadata.moved(metadata, "s", 9)).doesNotContain("5-ab");
  }

  @Test
  void rewindClearsTheState() {
    var metadata = ReplayMetadata.moved(BEFORE, "r", 7);

    assertThat(OffsetMetadata.parse(metadata).encoded())
        .isEqualTo("cluster=c topic=t of=3 request=r");
    assertThat(FoundState.of(7, metadata).mark()).isEmpty();
  }

  @Test
  void workersKeepTheIdOfTheRequestEvenInAnotherCluster() {
    var later =
        OffsetMetadata.parse(ReplayMetadata.unmoved(BEFORE, "r"))
            .with(CrashMark.NONE)
            .afterPoison(20)
            .inTopic("mirror", "u", 3);

    assertThat(ReplayMetadata.hasRequest(later.encoded(), "r")).isTrue();
  }
}
