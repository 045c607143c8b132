package io.hamstring.contract.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata.Rewind;
import io.hamstring.contract.records.StateDecision;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests what each kind of request keeps of an offset's metadata, and what it adds. */
class RequestMetadataTest {

  private static final Instant NOW = Instant.ofEpochMilli(5000);

  @Test
  void eachRewindHasAHigherNumberAlsoIfTheClockGoesBack() {
    var first = ReplayMetadata.rewound("topic=t delivered=40", "a", 30, NOW);
    var second = ReplayMetadata.rewound(first, "b", 10, Instant.EPOCH);

    assertThat(ReplayMetadata.rewindIn(first)).contains(new Rewind(5000, 30));
    assertThat(ReplayMetadata.rewindIn(second)).contains(new Rewind(5001, 10));
    assertThat(first).contains("delivered=30");
  }

  @Test
  void otherRequestsKeepTheRewindAndAddNone() {
    var rewound = ReplayMetadata.rewound("delivered=20", "a", 30, NOW);

    var later = ReplayMetadata.skipped(ReplayMetadata.moved(rewound, "b", 50), "c", 50, 51);

    assertThat(ReplayMetadata.rewindIn(ReplayMetadata.requestsIn(later)))
        .contains(new Rewind(5000, 30));
    assertThat(later).contains("delivered=20");
    assertThat(ReplayMetadata.rewindIn(ReplayMetadata.moved("", "b", 50))).isEmpty();
  }

  @Test
  void decisionBelongsToOneOffsetAndFollowsASkip() {
    var decided = ReplayMetadata.decided("state=1:3:ab", "a", StateDecision.KEEP, 7);

    var skipped = ReplayMetadata.skipped(decided, "b", 7, 8);

    assertThat(ReplayMetadata.decisionIn(decided, 7)).contains(StateDecision.KEEP);
    assertThat(ReplayMetadata.decisionIn(decided, 8)).isEmpty();
    assertThat(ReplayMetadata.decisionIn(skipped, 8)).contains(StateDecision.KEEP);
    assertThat(skipped).contains("state=1:3:ab");
    assertThat(ReplayMetadata.requestsIn(decided)).isEqualTo("request=a");
  }

  @Test
  void moveDiscardsTheState() {
    var moved = ReplayMetadata.moved("topic=t state=1:3:ab decision=keep:3", "a", 9);

    assertThat(moved).isEqualTo("topic=t decision=discard:9 request=a");
    assertThat(ReplayMetadata.isMovedByOlderOperator(moved)).isFalse();
  }

  @Test
  void moveOfAnOlderOperatorHasNothingButTopicAndRequest() {
    assertThat(ReplayMetadata.isMovedByOlderOperator("cluster=c topic=t of=3 request=r")).isTrue();
    assertThat(ReplayMetadata.isMovedByOlderOperator("topic=t")).isFalse();
    assertThat(ReplayMetadata.isMovedByOlderOperator("request=r requests=1a")).isFalse();
  }
}
