package io.hamstring.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.stage.Batch;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A stage continues from the changelog of a release as that release would have. */
class ReleasedStateTest {

  static Stream<String> recordings() {
    return Stream.of(
            "inspector", "dga-detector", "tunnel-detector", "detector-for-alerter", "alerter")
        .flatMap(stage -> Stream.of("b779c243/" + stage, "3aeccc53/" + stage));
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void aStageOpensItsWholeStateAndContinues(String stage) throws Exception {
    var recording = Recording.of(stage);
    var changelog = recording.changelog();
    var restored = StateSnapshot.fromChangelog(changelog);

    var visible = new ArrayList<byte[]>();
    restored.open().forEach(new byte[0], (key, value) -> visible.add(key));
    assertThat(visible).hasSameSizeAs(changelog);
    assertThat(recording.continueFrom(restored)).isEqualTo(recording.rows("output"));
    assertThat(recording.continueFrom(StateSnapshot.EMPTY)).isNotEqualTo(recording.rows("output"));
  }

  private record Recording(List<List<String>> lines) {

    static Recording of(String stage) throws IOException {
      var file = Path.of("src/test/resources/released", stage + ".tsv.gz");
      try (var in = new GZIPInputStream(Files.newInputStream(file))) {
        var text = new String(in.readAllBytes(), UTF_8);
        return new Recording(text.lines().map(line -> List.of(line.split("\t"))).toList());
      }
    }

    List<List<String>> rows(String kind) {
      return lines.stream()
          .filter(line -> line.get(0).equals(kind))
          .map(line -> line.subList(1, line.size()))
          .toList();
    }

    List<StateSnapshot.Change> changelog() {
      var base64 = Base64.getDecoder();
      return rows("changelog").stream()
          .map(
              row ->
                  new StateSnapshot.Change(
                      base64.decode(row.get(0)),
                      base64.decode(row.get(1)),
                      row.size() > 2 ? Long.parseLong(row.get(2)) : -1))
          .toList();
    }

    List<List<String>> continueFrom(StateSnapshot start) throws Exception {
      var stage = rows("stage").get(0);
      var processor =
          TestStageSettings.processor(
              StageType.valueOf(stage.get(0)),
              new ObjectMapper()
                  .readValue(stage.get(2), new TypeReference<Map<String, Object>>() {}),
              new Output("out", StageType.valueOf(stage.get(1))));
      var outputs = new ArrayList<List<String>>();
      Object state = start;
      for (var row : rows("input")) {
        var record =
            TestRecords.record(
                Long.parseLong(row.get(0)), row.get(1).getBytes(UTF_8), row.get(2).getBytes(UTF_8));
        var result = processor.process(new Batch(record.partition(), List.of(record)), state);
        state = result.state();
        result
            .outputs()
            .forEach(out -> outputs.add(List.of(TestRecords.text(out.key()), out.text())));
      }
      return outputs;
    }
  }
}
