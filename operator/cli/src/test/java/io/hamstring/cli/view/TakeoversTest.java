package io.hamstring.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class TakeoversTest {

  private final RunPage page = new RunPage();

  @Test
  void theNewOwnersAreNamedOnceWhenAllPartitionsHaveMoved() {
    var takeovers = new Takeovers(page);
    assign("w-1", "w-1", "w-10");
    takeovers.killed("stage", "w-1");

    assign("w-10", "w-1", "w-10");
    assertThat(takeovers.poll()).isEmpty();

    assign("w-10", "w-1 (start 2)", "w-10");
    assertThat(takeovers.poll())
        .containsExactly("w-1 (start 2) and w-10 took over the partitions of w-1");
    assertThat(takeovers.poll()).isEmpty();
  }

  private void assign(String... workers) {
    for (int i = 0; i < workers.length; i++) {
      page.add("stage", new TopicPartition("in", i), workers[i], 1);
    }
  }
}
