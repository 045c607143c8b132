package io.hamstring.contract.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exact text that each change leaves of metadata that contains every key. */
class SurvivingKeysTest {

  private static final String TOPIC = "cluster=c topic=t of=3";
  private static final String OF_WORKER =
      TOPIC
          + " from=2 owner=w crashes=3 failed=1 attempting=1 record=7 tried=a,b"
          + " first=5 delivered=7 consecutive=1 limited=a:3";
  private static final String KEPT = " request-future=x request=r requests=h";
  private static final String REQUESTS = KEPT + " request-rewind=4:1 request-unproven=b:a";
  private static final String MARKS =
      " state=1:7:ab copy=id:9 decision=keep:7 replay=0,1 time=9 other=y";
  private static final String ALL = OF_WORKER + " starts=2 attempt=2" + REQUESTS + MARKS;

  @Test
  void commit() {
    assertThat(OffsetMetadata.parse(ALL).encoded()).isEqualTo(OF_WORKER + REQUESTS);
  }

  @Test
  void retry() {
    assertThat(ReplayMetadata.retried(ALL, "r"))
        .isEqualTo(ALL.replace(" failed=1 attempting=1", "").replace(" attempt=2", ""));
  }

  @Test
  void skip() {
    assertThat(ReplayMetadata.skipped(ALL, "r", 7, 8))
        .isEqualTo(
            "%s first=5 delivered=7%s time=9 from=8 state=1:8:ab copy=id:9 decision=keep:8",
            TOPIC, REQUESTS);
  }

  @Test
  void move() {
    assertThat(ReplayMetadata.moved(ALL, "r", 9))
        .isEqualTo(
            "%s first=5 delivered=7%s request-rewind=4:1 time=9 decision=discard:9", TOPIC, KEPT);
  }

  @Test
  void rewind() {
    assertThat(ReplayMetadata.rewound(ALL, "r", 3, Instant.EPOCH))
        .isEqualTo("%s first=3 delivered=3%s request-rewind=5:3 decision=discard:3", TOPIC, KEPT);
  }

  @Test
  void resume() {
    assertThat(ReplayMetadata.resumed(ALL, 6))
        .isEqualTo("%s first=5 delivered=6%s request-unproven=b:a", TOPIC, KEPT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"state=2:7:future copy=?", "state=none", "state=1:6:ab", "state="})
  void skipPreservesMarksThatItCannotMove(String marks) {
    assertThat(ReplayMetadata.skipped(marks, "r", 7, 8)).isEqualTo("from=8 %s request=r", marks);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " = ==", "AgAAAYs=", "{\"a\": 1}", "of=99999999999 state=1:x copy=:"})
  void foreignTextIsIgnored(String text) {
    assertThat(OffsetMetadata.parse(text)).isEqualTo(OffsetMetadata.NONE);
    assertThat(FoundState.of(7, text)).isEqualTo(new FoundState(7, null, null, null));
    assertThat(ReplayLimits.parse(text, 3).floor()).isEqualTo(3);
    assertThat(CommitMetadata.parse(text).isOfWorker()).isFalse();
  }
}
