package io.hamstring.cli.watch;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.util.List;
import java.util.Map;

/** Creates the settings of stages. */
public final class TestStage {

  private TestStage() {}

  /**
   * @param deadLetterTopic may be null
   */
  public static Stage of(
      String name, StageType type, String deadLetterTopic, String input, String... outputs) {
    return new Stage(
        name,
        type,
        name,
        "group-" + name,
        List.of(input),
        List.of(outputs).stream().map(topic -> new Output(topic, StageType.CUSTOM)).toList(),
        null,
        1,
        new OnPoison(3, deadLetterTopic, OnPoison.Then.STOP),
        Map.of(),
        false);
  }
}
