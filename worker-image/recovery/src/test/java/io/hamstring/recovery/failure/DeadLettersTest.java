package io.hamstring.recovery.failure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StageTestDriver;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadLettersTest {

  private final StageTestDriver<Void> records = StageTestDriver.of((record, output) -> {});

  @Test
  void onlyAReplayedRecordWithAKnownFirstTopicNamesIt() {
    var replay = records.input("dead");

    assertThat(firstTopicsOf(replay.replayedRecord("refunds", null, "1")))
        .containsExactly("refunds");
    assertThat(firstTopicsOf(replay.replayedRecord(null, null, "1"))).isEmpty();
    assertThat(firstTopicsOf(records.input("refunds").record(null, "1"))).isEmpty();
  }

  private static List<String> firstTopicsOf(InputRecord record) {
    var letter = new DeadLetters(settings()).of(new RecordFailure(record, "wrong", null, 1));
    return letter.headers().stream()
        .filter(header -> header.name().equals(DeadLetterHeaders.FIRST_TOPIC))
        .map(header -> new String(header.value(), UTF_8))
        .toList();
  }

  private static WorkerSettings settings() {
    var onPoison = new WorkerSettings.OnPoison(1, "dead", WorkerSettings.OnPoison.Then.STOP);
    return new WorkerSettingsBuilder()
        .namespace("n")
        .pipeline("p")
        .name("a")
        .group("g")
        .inputs(List.of("payments", "refunds"))
        .className("C")
        .onPoison(onPoison)
        .build();
  }
}
