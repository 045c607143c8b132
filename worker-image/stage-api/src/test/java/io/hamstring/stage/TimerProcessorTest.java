package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.DueQueue;
import io.hamstring.stage.internal.TimerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimerProcessorTest {

  private static final Partition INPUT = new Partition("input", 0);

  private interface OnTimer {
    void run(Timer timer, StateStore store, Timers timers, RecordOutput output) throws Exception;
  }

  /** Runs the commands in a record's value, and reports each record and timer in an output. */
  private record Script(OnTimer extra) implements TimerProcessor {

    @Override
    public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {
      output.send(record.key(), "record");
      for (var command : record.text().split(", ")) {
        var words = command.split(" ");
        switch (words[0]) {
          case "set" -> timers.set(record.key(), words[1], Long.parseLong(words[2]));
          case "cancel" -> timers.cancel(record.key(), words[1]);
          case "put" -> store.putText(words[1], "x", Duration.ofMillis(Long.parseLong(words[2])));
          case "reject" -> output.reject("bad");
          case "throw" -> throw new RecordConflictException("bad", null);
          default -> {}
        }
      }
    }

    @Override
    public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output)
        throws Exception {
      output.send(timer.key(), timer.name());
      extra.run(timer, store, timers, output);
    }
  }

  private record Input(Partition partition, long offset, long timestamp, byte[] key, byte[] value)
      implements InputRecord {}

  private OnTimer onTimer = (_, _, _, _) -> {};
  private final Script script = new Script((a, b, c, d) -> onTimer.run(a, b, c, d));
  private final StageTestDriver<StateSnapshot> driver = StageTestDriver.withTimers(script);
  private final StatefulStageProcessor stage = StatefulStageProcessor.of(script);
  private long nextOffset;

  @BeforeEach
  void initialize() {
    stage.init(new StageContext("test", List.of("output"), Map.of()));
  }

  private InputRecord at(long time, String key, String commands) {
    return new Input(INPUT, nextOffset++, time, key.getBytes(UTF_8), commands.getBytes(UTF_8));
  }

  private List<String> process(InputRecord... records) throws Exception {
    return describe(driver.process(List.of(records)));
  }

  private List<String> advanceTo(long time) throws Exception {
    return describe(driver.advanceTimeTo(Instant.ofEpochMilli(time)));
  }

  private static List<String> describe(Result<?> result) {
    return result.outputs().stream()
        .map(
            output ->
                output.timestamp() + " " + new String(output.key(), UTF_8) + " " + output.text())
        .toList();
  }

  private PartialResult<StateSnapshot> call(StateSnapshot state, InputRecord... records)
      throws Exception {
    return stage.processUntilStopped(new Batch(INPUT, List.of(records)), state, () -> false);
  }

  private Result<StateSnapshot> fire(DueCall call, StateSnapshot state) throws Exception {
    return DueProcessor.of(stage).orElseThrow().processDue(call, state);
  }

  private static DueCall until(long time) {
    return new DueCall(INPUT, time, 100, Long.MAX_VALUE, () -> false, "topic-id");
  }

  private StateSnapshot threeTimers() throws Exception {
    return call(StateSnapshot.EMPTY, at(0, "k", "set a 10, set b 20, set c 30")).result().state();
  }

  @Test
  void aTimerFiresAfterEarlierRecordsAndBeforeThoseOfItsTime() throws Exception {
    assertThat(process(at(0, "a", "set t 10"), at(9, "b", ""), at(10, "a", "cancel t")))
        .containsExactly("0 a record", "9 b record", "10 a t", "10 a record");
  }

  @Test
  void aTimerFiresOnceWithoutFurtherInputAndSurvivesARestart() throws Exception {
    process(at(0, "a", "set t 10, set u 11"), at(1, "b", "set t 5, set t 12, set u 6, cancel u"));
    driver.restart();

    assertThat(driver.timers()).extracting(Timer::time).containsExactly(10L, 11L, 12L);
    assertThat(driver.store().size()).isZero();
    assertThat(driver.store().snapshot().totals().entries()).isEqualTo(3);
    assertThat(advanceTo(9)).isEmpty();
    assertThat(advanceTo(11)).containsExactly("10 a t", "11 a u");
    assertThat(advanceTo(99)).containsExactly("12 b t");
    assertThat(driver.store().snapshot().totals().checksum()).isZero();
  }

  @Test
  void aTimerForThePastFiresNextWithAnIdOfItsOwn() throws Exception {
    var result = driver.process(List.of(at(7, "a", "set t -3"), at(7, "a", "set t 1")));

    assertThat(describe(result)).containsExactly("7 a record", "7 a t", "7 a record", "7 a t");
    assertThat(result.outputs()).extracting(one -> one.source().uniqueId()).doesNotHaveDuplicates();
  }

  @Test
  void aRecordBehindTheClockSetsNoTimerBehindIt() throws Exception {
    var state = call(DueQueue.at(StateSnapshot.EMPTY, 50), at(7, "a", "set t 8")).result().state();

    assertThat(describe(fire(until(50), state))).containsExactly("50 a t");
  }

  @Test
  void aFailedOrRejectedRecordLeavesTheTimersUnchanged() throws Exception {
    process(
        at(0, "a", "set t 10"),
        at(1, "a", "cancel t, set u 20, throw"),
        at(2, "a", "reject, set t 30"));

    assertThat(advanceTo(99)).containsExactly("10 a t");
  }

  @Test
  void timesToLiveCountFromTheTimersTime() throws Exception {
    onTimer =
        (timer, store, _, output) -> {
          output.send(timer.key(), store.getText("v"));
          if (timer.name().equals("b")) {
            store.putText("v", "y", Duration.ofMillis(10));
          }
        };
    process(at(0, "k", "put v 10, set a 9, set b 10, set c 19, set d 20"));

    assertThat(advanceTo(20)).contains("9 k x", "10 k null", "19 k y", "20 k null");
  }

  @Test
  void aCallWithRecordsEndsBeforeARecordThatATimerPrecedes() throws Exception {
    var partial =
        call(StateSnapshot.EMPTY, at(0, "a", "set t 10"), at(9, "b", ""), at(10, "a", "cancel t"));

    assertThat(partial.records()).isEqualTo(2);
    assertThat(partial.failure()).isNull();
    // Only the worker knows whether a record moves time, so a call always takes its first record.
    assertThat(describe(call(partial.result().state(), at(99, "c", "")).result()))
        .containsExactly("99 c record");
  }

  @Test
  void timersThatATimerSetsOrCancelsTakeEffectInTheSameCall() throws Exception {
    onTimer =
        (timer, _, timers, _) -> {
          if (timer.time() == 10) {
            timers.cancel("k", "b");
            timers.set("k", "a", 25);
          }
        };

    var result = fire(until(30), threeTimers());

    assertThat(describe(result)).containsExactly("10 k a", "25 k a", "30 k c");
    assertThat(result.outputs()).extracting(OutputRecord::ordinal).containsOnly(0);
    assertThat(result.outputs())
        .extracting(output -> output.source().uniqueId())
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("topic-id-0-0-\\d+-[0-9a-f]{16}"));
  }

  @Test
  void aCallKeepsTheTimersBeforeAFailingOne() throws Exception {
    var failure = new IllegalStateException("broken");
    onTimer =
        (timer, store, _, _) -> {
          store.putText(timer.name(), "fired");
          if (timer.name().equals("b")) {
            throw failure;
          }
        };

    var result = fire(until(30), threeTimers());

    assertThat(describe(result)).containsExactly("10 k a");
    assertThat(result.state().open().getText("b")).isNull();
    assertThatThrownBy(() -> fire(until(30), result.state())).isSameAs(failure);
    var skipped = TimerStore.without(result.state(), "k".getBytes(UTF_8), "b");
    assertThat(describe(fire(until(30), skipped))).containsExactly("30 k c");
  }

  @Test
  void aCallEndsAtEachOfItsLimits() throws Exception {
    for (var call :
        List.of(
            new DueCall(INPUT, 30, 1, Long.MAX_VALUE, () -> false),
            new DueCall(INPUT, 30, 100, 1, () -> false),
            new DueCall(INPUT, 30, 100, Long.MAX_VALUE, () -> true))) {
      assertThat(describe(fire(call, threeTimers()))).containsExactly("10 k a");
    }
  }

  @Test
  void aFullStoreCanRepeatATimerButNotAddOne() throws Exception {
    var full = threeTimers().limitedTo(1);
    onTimer = (timer, _, timers, _) -> timers.set(timer.key(), timer.name(), 100);

    assertThat(fire(until(30), full).outputs()).hasSize(3);
    assertThat(call(full, at(1, "k", "set a 11")).failure()).isNull();
    assertThatThrownBy(() -> call(full, at(1, "k", "set d 11")))
        .isInstanceOf(StateLimitException.class);
  }

  @Test
  void theDriverNamesAFailingTimerAndKeepsIt() throws Exception {
    process(at(0, "a", "set t 10"));
    var failure = "the timer 't' of key 'a' at 1970-01-01T00:00:00.010Z failed";

    onTimer = (timer, _, timers, _) -> timers.set("b", "u", timer.time());
    assertThatThrownBy(() -> advanceTo(10))
        .isInstanceOf(UndecidedFailureException.class)
        .hasMessageContainingAll(failure, "set a time later");
    onTimer = (_, _, _, output) -> output.reject("bad");
    assertThatThrownBy(() -> process(at(10, "b", "")))
        .hasMessageContainingAll(failure, "cannot be dead-lettered");
    onTimer = (_, _, _, _) -> {};
    assertThat(advanceTo(10)).containsExactly("10 a t");
  }

  @Test
  void theDriverRefusesToGoBackInTime() throws Exception {
    assertThatThrownBy(() -> process(at(5, "a", "set t 9"), at(4, "a", "")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("ascending order");
    assertThat(advanceTo(20)).isEmpty();
    driver.restart();

    assertThatThrownBy(() -> process(at(19, "a", ""))).hasMessageContaining("ascending order");
    assertThatThrownBy(() -> advanceTo(19)).hasMessageContaining("ascending order");
    assertThat(driver.record("a", "").timestamp()).isEqualTo(20);
    assertThat(driver.input("input", 1).record("a", "").timestamp()).isZero();
  }

  @Test
  void theDriverCannotAdvanceAStageWithoutTimers() {
    var plain = StageTestDriver.withState((_, _, _) -> {});

    assertThatThrownBy(() -> plain.advanceTimeTo(Instant.EPOCH)).hasMessageContaining("withTimers");
  }

  @Test
  void theDriverDetectsATimerThatIsNotRepeatable() throws Exception {
    var calls = new AtomicInteger();
    onTimer = (_, store, _, _) -> store.putText("calls", "" + calls.incrementAndGet());
    process(at(0, "a", "set t 10"));

    assertThatThrownBy(() -> advanceTo(10))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the same timer again");
  }

  @Test
  void aTimerCannotBeSetAfterItsCall() throws Exception {
    var kept = new AtomicReference<Timers>();
    onTimer = (_, _, timers, _) -> kept.set(timers);
    process(at(0, "a", "set t 0"));

    assertThatThrownBy(() -> kept.get().set("a", "t", 20)).hasMessageContaining("lost a result");
  }

  @Test
  void anInvalidTimerIsRefusedWithoutAChange() throws Exception {
    var messages = new ArrayList<String>();
    List<Consumer<Timers>> invalid =
        List.of(
            timers -> timers.set((byte[]) null, "t", 20),
            timers -> timers.set("a", "", 20),
            timers -> timers.set(new byte[1 << 20], "t", 20));
    onTimer =
        (_, _, timers, _) ->
            invalid.forEach(
                use ->
                    assertThatThrownBy(() -> use.accept(timers))
                        .satisfies(refusal -> messages.add(refusal.getMessage())));
    driver.withoutRepetition();

    process(at(0, "a", "set t 0"));

    assertThat(messages).hasSize(3);
    assertThat(messages.get(0)).contains("does the record have a key?");
    assertThat(messages.get(1)).contains("requires a name");
    assertThat(driver.store().snapshot().totals().checksum()).isZero();
  }
}
