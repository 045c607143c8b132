package io.hamstring.formats;

import static io.hamstring.contract.settings.FormatSettings.Mapping.V1;
import static io.hamstring.contract.settings.FormatSettings.Mapping.V2;
import static io.hamstring.formats.RegistryStage.framed;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.RegistryStage.Input;
import io.hamstring.support.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each line has what a stage sent, and what the release wrote for it and read from that. */
class ReleasedRecordsTest {

  @AutoClose private final RegistryStage stage = new RegistryStage();

  static List<String> records() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/released/3aeccc53/records.jsonl"));
  }

  @ParameterizedTest
  @MethodSource("records")
  void nothingChangesWithoutTheSettingAndWhatItWouldChangeHasAWarning(String line)
      throws Exception {
    var released = Json.line(line).orElseThrow();
    int id = stage.add(released.get("type").asText(), released.get("schema").toString());
    var bytes = framed(id, released.get("written").asText());
    var sent = released.get("sent").asText();
    var read = released.get("read").asText();
    boolean isKey = released.get("part").asText().equals("KEY");

    assertThat(isKey ? stage.writeKey(V1, id, sent) : stage.write(V1, id, sent)).isEqualTo(bytes);
    assertThat(read(V1, isKey, bytes)).isEqualTo(read);
    if (stage.warnings().isEmpty()) {
      assertThat(read(V2, isKey, bytes)).isEqualTo(read);
    }
  }

  private String read(Mapping mapping, boolean isKey, byte[] bytes) throws Exception {
    return isKey
        ? stage.read(mapping, new Input(bytes, null)).keyText()
        : stage.read(mapping, bytes).text();
  }
}
