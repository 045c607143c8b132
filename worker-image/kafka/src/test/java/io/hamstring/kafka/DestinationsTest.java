package io.hamstring.kafka;

import static io.hamstring.contract.StageType.CUSTOM;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.TopicNames;
import io.hamstring.stage.Destinations;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The API for stages cannot depend on the contract, so this module checks that both agree. */
class DestinationsTest {

  private static final String TO_SINK = TopicNames.betweenStages(CUSTOM, CUSTOM, "sink");

  @Test
  void everyTopicBetweenStagesIsFoundByItsReader() {
    for (var writer : StageType.values()) {
      for (var reader : StageType.values()) {
        for (var prefix : List.of("", "shop.", "my-pipeline-")) {
          for (var name : List.of("sink", "RF-dga_detector", "pipeline-a_to_b-c")) {
            var topic = prefix + TopicNames.betweenStages(writer, reader, name);

            assertThat(Destinations.of(List.of(topic)).topicOf(name)).contains(topic);
          }
        }
      }
    }
  }

  @Test
  void anOutputTopicWinsOverAStageOfItsName() {
    assertThat(Destinations.of(List.of(TO_SINK, "sink")).topicOf("sink")).contains("sink");
    assertThat(Destinations.of(List.of("sink", TO_SINK)).topicOf("sink")).contains("sink");
    assertThat(Destinations.of(List.of("sink", TO_SINK)).topicOf(TO_SINK)).contains(TO_SINK);
  }

  @Test
  void aNameThatTwoStagesUseInTheirTopicsIsNoDestination() {
    var toAlerter = TopicNames.betweenStages(CUSTOM, StageType.ALERTER, "sink");

    assertThat(Destinations.of(List.of(TO_SINK, toAlerter)).names())
        .containsExactly(TO_SINK, toAlerter);
  }

  @Test
  void partsOfANameAreNoDestinations() {
    assertThat(Destinations.of(List.of(TO_SINK, "late-orders")).names())
        .containsExactly("sink", TO_SINK, "late-orders");
  }
}
