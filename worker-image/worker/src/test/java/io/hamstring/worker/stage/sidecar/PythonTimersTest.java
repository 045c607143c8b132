package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import io.hamstring.worker.stage.sidecar.SortedRun.Event;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests timers in {@code sidecar.py}, its test driver and the manual's recipes. */
@Tag("slow")
class PythonTimersTest {

  private static final long SEED = Long.getLong("hamstring.seed", 1);
  private static final long MINUTE = 60_000;
  private static final long END = 1_000 * MINUTE;

  /** The same stage as {@link Scripted}. */
  private static final String SCRIPTED =
      """
      from sidecar import *
      def act(key, now, state, what, output):
          count = (state or 0) + 1
          output.send(key, [what, count])
          output.set_state(count, "30ms" if count % 3 else None)
          choice = now + count
          name = "t%d" % (choice % 3)
          if choice % 5 < 2:
              output.cancel_timer(name)
          elif what == "record" or choice % 5 == 2:
              output.set_timer(name, now + choice % 40 + (-5 if what == "record" else 1))
      def process(record, output):
          act(record.key, record.timestamp, record.state, "record", output)
          if record.value == 0:
              output.reject("zero")
      def on_timer(timer, output):
          act(timer.key, timer.time, timer.state, timer.name, output)
      """;

  @TempDir private Path folder;
  private PythonStage python;

  /** Sets, replaces and cancels timers from records and timers, with a state that expires. */
  private static final class Scripted implements TimerProcessor {

    @Override
    public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {
      act(record.keyText(), record.timestamp(), "record", store, timers, output);
      if (record.text().equals("0")) {
        output.reject("zero");
      }
    }

    @Override
    public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
      act(timer.keyText(), timer.time(), timer.name(), store, timers, output);
    }

    private static void act(
        String key, long now, String what, StateStore store, Timers timers, RecordOutput output) {
      var state = store.getText(key);
      int count = state == null ? 1 : Integer.parseInt(state) + 1;
      output.sendText("out", key.getBytes(UTF_8), "[\"%s\",%d]".formatted(what, count));
      if (count % 3 == 0) {
        store.putText(key, String.valueOf(count));
      } else {
        store.putText(key, String.valueOf(count), Duration.ofMillis(30));
      }
      long choice = now + count;
      var name = "t" + choice % 3;
      boolean isRecord = what.equals("record");
      if (choice % 5 < 2) {
        timers.cancel(key, name);
      } else if (isRecord || choice % 5 == 2) {
        timers.set(key, name, now + choice % 40 + (isRecord ? -5 : 1));
      }
    }
  }

  @AfterEach
  void stop() {
    if (python != null) {
      python.close();
    }
  }

  @Test
  void theSidecarAndItsTestDriverGiveEachKeyTheOutputsOfAJavaStage() throws Exception {
    var random = new Random(SEED);
    var events = new ArrayList<Event>();
    long time = 100;
    for (int offset = 0; offset < 600; offset++) {
      time += random.nextInt(20) == 0 ? 50 : random.nextInt(3);
      events.add(new Event(offset, time, "k" + random.nextInt(5), "" + random.nextInt(10)));
    }
    var java = StatefulStageProcessor.of(new Scripted());
    java.init(new StageContext("x", List.of("out"), Map.of()));
    var expected = new SortedRun(java).process(events).advanceTo(time + 10);

    var run = run(SCRIPTED + "serve(process, on_timer)").process(events).advanceTo(time + 10);

    assertThat(expected.outputs()).filteredOn(line -> line.contains("\"t")).hasSizeGreaterThan(99);
    assertThat(run.outputs()).isEqualTo(expected.outputs());
    assertThat(run.timers()).isEqualTo(expected.timers());
    var rows =
        events.stream().map(e -> "('%s', %s, %d)".formatted(e.name(), e.json(), e.timestamp()));
    var test =
        """
        driver = StageTestDriver(process, on_timer)
        for key, value, timestamp in %s:
            driver.process(Record(key, value, timestamp=timestamp))
        driver.advance_to(%d)
        for _, key, (what, count) in sorted(driver.sent, key=lambda sent: sent[1]):
            print(f'{key} ["{what}",{count}]')
        """;
    assertThat(execute(SCRIPTED + test.formatted(rows.toList(), time + 10)).lines())
        .isEqualTo(expected.outputs().stream().map(line -> line.replaceAll(" .* ", " ")).toList());
  }

  @Test
  void theTimeoutRecipeReportsOrdersWithoutATimelyPayment() throws Exception {
    assertThat(recipe("Timeout"))
        .containsExactly("b 1860000 {\"unpaid\":\"b\"}", "c 1920000 {\"unpaid\":\"c\"}");
  }

  @Test
  void theWindowRecipeCountsEachKeyPerFiveMinutes() throws Exception {
    assertThat(recipe("Tumbling window"))
        .containsExactly(
            "a 300000 {\"start\":0,\"count\":2}",
            "a 600000 {\"start\":300000,\"count\":1}",
            "b 300000 {\"start\":0,\"count\":1}",
            "b 2100000 {\"start\":1800000,\"count\":1}",
            "c 300000 {\"start\":0,\"count\":1}");
  }

  @Test
  void theSessionRecipeEndsASessionAfterItsGap() throws Exception {
    assertThat(recipe("Session"))
        .containsExactly(
            "a 900000 {\"start\":0,\"count\":3,\"end\":300000}",
            "b 660000 {\"start\":60000,\"count\":1,\"end\":60000}",
            "b 2460000 {\"start\":1860000,\"count\":1,\"end\":1860000}",
            "c 720000 {\"start\":120000,\"count\":1,\"end\":120000}");
  }

  @Test
  void theJoinRecipeEmitsEachOrderWithItsPaymentsOrWithNull() throws Exception {
    assertThat(recipe("Left join"))
        .containsExactly(
            "a 240000 {\"order\":1,\"payment\":4}",
            "a 300000 {\"order\":1,\"payment\":5}",
            "b 1860000 {\"order\":2,\"payment\":null}",
            "c 1920000 {\"order\":3,\"payment\":null}");
  }

  @Test
  void theTestOfTheManualPassesAndRefusesARecordThatGoesBackInTime() throws Exception {
    Files.writeString(folder.resolve("unpaid.py"), PythonStage.example("Timeout"));
    var test = PythonStage.example("Testing timers");

    assertThat(execute(test)).isEmpty();
    assertThat(execute(test + "driver.process(Record('o-2', {}, timestamp=5))"))
        .contains("ValueError: time cannot go back from 1800000 to 5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {}['x']                           | KeyError
          output.reject('no')               | Rejected
          output.set_timer('u', timer.time) | must be later than timer.time
          """)
  void aFailingTimerStaysPendingAndEarlierOnesFire(String line, String message) throws Exception {
    var run =
        run(
            """
            from sidecar import serve
            def on_timer(timer, output):
                output.send(timer.key, 1)
                if timer.key == "b":
                    %s
            serve(lambda record, output: output.set_timer(record.key, 20), on_timer)
            """
                .formatted(line));
    run.process(new Event(0, 1, "a", "1"), new Event(1, 1, "b", "1"), new Event(2, 1, "c", "1"));

    assertThatThrownBy(() -> run.advanceTo(20)).hasMessageContaining(message);
    assertThat(run.outputs()).containsExactly("a 20 1");
    assertThat(run.timers()).containsExactly("b", "c");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | serve(process)        | call serve(process, on_timer)
          false | serve(process, print) | set config.sidecar.state to true
          false | serve_batches(lambda batch: process(*batch[0])) | cannot have timers
          """)
  void aTimerThatCouldNeverFireBlamesNoRecord(boolean state, String serve, String remedy)
      throws Exception {
    var script = "from sidecar import *\nprocess = lambda _, output: output.set_timer('t', 20)\n";
    python = new PythonStage(folder, PythonStage.GENERATED, script + serve).start();
    var sidecar = python.processor(Map.of("state", state), "out");
    var record = new Event(0, 1, "a", "1");

    assertThatThrownBy(() -> sidecar.process(new Batch(record.partition(), List.of(record)), null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining(remedy);
  }

  /** Order a is paid twice, b is paid exactly at its deadline, and c is never paid. */
  private List<String> recipe(String heading) throws Exception {
    var script = PythonStage.example(heading);
    assertThat(script.lines()).hasSizeLessThanOrEqualTo(20);
    var run =
        run(script)
            .process(
                new Event(0, 0, "a", "1"),
                new Event(1, MINUTE, "b", "2"),
                new Event(2, 2 * MINUTE, "c", "3"),
                new Event(3, 4 * MINUTE, "a", "4", "payments"),
                new Event(4, 5 * MINUTE, "a", "5", "payments"),
                new Event(5, 31 * MINUTE, "b", "6", "payments"))
            .advanceTo(END);
    assertThat(run.state().totals().entries()).as("remaining state and timers").isZero();
    return run.outputs();
  }

  private SortedRun run(String script) throws Exception {
    python = new PythonStage(folder, PythonStage.GENERATED, script).start();
    return new SortedRun(
        new StatefulSidecarProcessor(python.processor(Map.of("state", true), "out")));
  }

  /** Runs a script to its end, and returns what it has printed. */
  private String execute(String script) throws Exception {
    var command =
        new ProcessBuilder("python3", "-B", Files.writeString(folder.resolve("t.py"), script) + "");
    command.environment().put("PYTHONPATH", PythonStage.GENERATED.toAbsolutePath().toString());
    try (var printed = command.redirectErrorStream(true).start().getInputStream()) {
      return new String(printed.readAllBytes(), UTF_8);
    }
  }
}
