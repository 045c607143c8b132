package io.hamstring.worker.stage.sidecar;

import static io.hamstring.support.TestRecords.batchAt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.support.TestRecords;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code sidecar.py} changes no number that the stage has not changed. */
@Tag("slow")
class PythonNumbersTest {

  private static final String LONG = "12345678901234567.89";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {**v, 'b': 1}                          | {"a": LONG}                  | {"a":LONG,"b":1}
          v                                      | {"a": [LONG, 1.50]}          | {"a": [LONG, 1.50]}
          v['a'].append(2) or v                  | {"a": [LONG, 1.50]}          | {"a":[LONG,1.5,2]}
          v                                      | [0.30000000000000004, 1.50]  | [0.30000000000000004, 1.50]
          v.append(v.pop() + 0.0) or v           | [LONG]                       | [1.2345678901234568e+16]
          pickle.loads(pickle.dumps(v))          | [{"a": LONG}]                | [{"a":LONG}]
          [*v]                                   | [1e400, 1e-400, 0.1, 2.5e3]  | [1e400,1e-400,0.1,2500.0]
          [v + 0.0, v / 2, isinstance(v, float)] | LONG                         | [1.2345678901234568e+16,6172839450617284.0,true]
          [statistics.mean(v), max(v)]           | [LONG, 1.5]                  | [6172839450617285.0,LONG]
          copy.deepcopy([statistics.mean(v), *v]) | [LONG]                      | [1.2345678901234568e+16,LONG]
          [type(n) is float for n in v]          | [0.30000000000000004, 1.000000000000000000] | [true,true]
          record.exact_value                     | [0.00000000, 0.00000012, LONG, 1e999999] | [0.00000000,0.00000012,LONG,1E+999999]
          """)
  void aNumberKeepsItsValue(String expression, String input, String expected) throws Exception {
    var body =
        "import copy, pickle, statistics\nv = record.value\noutput.send(None, %s)"
            .formatted(expression);
    try (var python = PythonStage.of(directory, body);
        var processor = python.processor(Map.of(), "out")) {
      assertThat(processor.process(batchAt(0, input.replace("LONG", LONG)), null).outputs())
          .map(OutputRecord::text)
          .containsExactly(expected.replace("LONG", LONG));
    }
  }

  @Test
  void aNumberInTheStateKeepsItsValue() throws Exception {
    var body =
        """
        state = {**(record.state or record.value), 'seen': True}
        output.set_state(state)
        output.send(None, state)""";
    byte[] key = {'k'};
    var records =
        List.of(
            TestRecords.record(0, key, ("{\"a\":" + LONG + "}").getBytes(UTF_8)),
            TestRecords.record(1, key, null));
    try (var python = PythonStage.of(directory, body);
        var stage = new StatefulSidecarProcessor(python.processor(Map.of("state", true), "out"))) {
      var batch = new Batch(records.get(0).partition(), records);

      assertThat(stage.process(batch, StateSnapshot.EMPTY).outputs().get(1).text())
          .isEqualTo("{\"a\":" + LONG + ",\"seen\":true}");
    }
  }
}
