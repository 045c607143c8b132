package io.hamstring.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaderWaitsTest {

  private static final Partition FAST = new Partition("topic", 0);
  private static final Partition SLOW = new Partition("topic", 1);
  private static final Partition SILENT = new Partition("topic", 2);

  private final LeaderWaits waits = new LeaderWaits();
  private final Map<Partition, CompletableFuture<String>> sent = new HashMap<>();

  /** Only the fast leader responds by itself. Returns the partitions with a response. */
  private Set<Partition> ask(Partition... partitions) {
    sent.clear();
    return waits
        .ask(
            Set.of(partitions),
            asked -> {
              asked.forEach(partition -> sent.put(partition, new CompletableFuture<>()));
              sent.getOrDefault(FAST, new CompletableFuture<>()).complete("response");
              return sent;
            })
        .keySet();
  }

  @Test
  void lateResponseLengthensOnlyItsOwnWait() {
    assertThat(ask(FAST, SLOW, SILENT)).containsExactly(FAST);

    sent.get(SLOW).complete("response");
    assertThat(ask(FAST)).containsExactly(FAST);

    assertThat(waits.of(SLOW)).isGreaterThanOrEqualTo(LeaderWaits.MIN.multipliedBy(2));
    assertThat(waits.of(SILENT)).isEqualTo(LeaderWaits.MIN);
  }

  @Test
  void leaderIsAskedAgainOnlyAfterItsRequestHasEnded() {
    ask(SILENT);
    var open = sent.get(SILENT);

    ask(FAST, SILENT);
    assertThat(sent).containsOnlyKeys(FAST);

    open.completeExceptionally(new IllegalStateException("timed out"));
    assertThat(waits.of(SILENT)).isEqualTo(LeaderWaits.MIN);
    ask(SILENT);
    assertThat(sent).containsOnlyKeys(SILENT);
  }

  @Test
  void slowLeaderThatFallsSilentLosesItsLongerWait() {
    ask(SLOW);
    sent.get(SLOW).complete("response");

    assertThat(ask(SLOW)).isEmpty();

    assertThat(waits.of(SLOW)).isEqualTo(LeaderWaits.MIN);
  }
}
