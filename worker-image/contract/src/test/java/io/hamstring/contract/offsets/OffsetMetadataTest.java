package io.hamstring.contract.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OffsetMetadataTest {

  @Test
  void parsesWhatItEncodes() {
    var offsetMetadata =
        new OffsetMetadata(
            "c-1",
            "id_-1",
            6,
            new CrashMark("hamstring_ns_pod-0_3", 3, 1, true, 7),
            12_345_678_901L,
            "",
            Deliveries.NONE,
            SeriesMark.NONE);

    assertThat(offsetMetadata.encoded())
        .isEqualTo(
            "cluster=c-1 topic=id_-1 of=6 from=12345678901 owner=hamstring_ns_pod-0_3 crashes=3 failed=1 attempting=1 record=7");
    assertThat(OffsetMetadata.parse(offsetMetadata.encoded())).isEqualTo(offsetMetadata);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " ", "text of another program", "starts=x of=-1 from=99999999999999999999"})
  void ignoresMetadataOfOtherPrograms(String metadata) {
    assertThat(OffsetMetadata.parse(metadata)).isEqualTo(OffsetMetadata.NONE);
  }

  @Test
  void aTranslatedOffsetOfAnotherClusterIsTrusted() {
    var stored =
        OffsetMetadata.NONE
            .withTopic("old", "a", 6)
            .with(new CrashMark("me", 1, 0, false, -1))
            .afterPoison(41);

    assertThat(stored.isOfAnotherTopic("old", "b")).isTrue();
    assertThat(stored.isOfAnotherTopic("new", "b")).isFalse();
    assertThat(stored.inTopic("new", "b", 12))
        .isEqualTo(OffsetMetadata.NONE.withTopic("new", "b", 6));
  }

  @Test
  void poisonRecordsAreNeverReplayed() {
    var offsetMetadata =
        OffsetMetadata.NONE.withTopic("c", "id", 6).afterPoison(41).with(CrashMark.NONE);

    assertThat(offsetMetadata.lookBackFrom()).isEqualTo(42);
    assertThat(offsetMetadata.topicId()).isEqualTo("id");
    assertThat(offsetMetadata.crashMark().crashes()).isZero();
  }
}
