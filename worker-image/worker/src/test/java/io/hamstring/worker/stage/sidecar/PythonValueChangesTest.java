package io.hamstring.worker.stage.sidecar;

import static io.hamstring.support.TestRecords.batchAt;
import static io.hamstring.support.TestRecords.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.OutputRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when {@code sidecar.py} forwards the original bytes of a value. */
@Tag("slow")
class PythonValueChangesTest {

  private static final String INPUT = "{\"a\": 0.00, \"b\": [1]}";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pass",
        "v['a'] = float('0')",
        "v['c'] = 1; del v['c']",
        "old = v['b']; v['b'] = [1]; old.clear()",
        "record.value = dict(v)"
      })
  void anEqualValueKeepsItsBytes(String statement) throws Exception {
    assertThat(sendAfter(statement)).map(OutputRecord::text).containsExactly(INPUT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v['a'] = False      | {"a":false,"b":[1]}
          v['a'] = -0.0       | {"a":-0.0,"b":[1]}
          v['b'][0] = 1.0     | {"a":0.0,"b":[1.0]}
          v['c'] = v.pop('b') | {"a":0.0,"c":[1]}
          v['a'] = v.pop('a') | {"b":[1],"a":0.0}
          record.value = 7    | 7
          """)
  void aModifiedValueIsSerialized(String statement, String expected) throws Exception {
    assertThat(sendAfter(statement)).map(OutputRecord::text).containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v['a'] = 2.5 | {"a":2.5,"b":[1]}
          del v['a']   | {"b":[1]}
          """)
  void aTopLevelChangeIsDetectedWithoutParsingAgain(String statement, String expected)
      throws Exception {
    assertThat(sendAfter("sidecar._decode = None; " + statement))
        .map(OutputRecord::text)
        .containsExactly(expected);
  }

  @Test
  void valuesStayWithTheirOutputsBesideTombstonesAndKeysThatResembleTheProtocol() throws Exception {
    var outputs =
        sendAfter(
            "output.send('\"valueBase64\":0', None, headers={'h': '0'}); output.send(None, b'')");

    assertThat(outputs).map(output -> text(output.value())).containsExactly(null, "", INPUT);
    assertThat(text(outputs.get(0).key())).isEqualTo("\"valueBase64\":0");
  }

  private List<OutputRecord> sendAfter(String statement) throws Exception {
    var body = "v = record.value\n" + statement + "\noutput.send(None, record.value)";
    try (var python = PythonStage.of(directory, body);
        var processor = python.processor(Map.of(), "out")) {
      return processor.process(batchAt(0, INPUT), null).outputs();
    }
  }
}
