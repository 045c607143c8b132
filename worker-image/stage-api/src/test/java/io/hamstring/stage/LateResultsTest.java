package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests sends and changes of the state that come after their call has returned. */
class LateResultsTest {

  private static final String LOST = "the stage has lost a result: ";

  /** What the stage has put off. */
  private final List<Runnable> later = new ArrayList<>();

  static Stream<BiConsumer<StateStore, RecordOutput>> usesForARecord() {
    return Stream.of(
        (store, output) -> output.send(null, "late"),
        (store, output) -> output.partition(1).sendText("output", null, "late"),
        (store, output) -> output.reject("late"),
        (store, output) -> store.putText("key", "late"),
        (store, output) -> store.putText("key", "late", Duration.ofDays(1)),
        (store, output) -> store.delete("key"),
        (store, output) -> store.evict(new byte[1]));
  }

  @ParameterizedTest
  @MethodSource("usesForARecord")
  void itThrowsAndFailsTheDriver(BiConsumer<StateStore, RecordOutput> use) throws Exception {
    var driver =
        StageTestDriver.withState(
            (record, store, output) -> later.add(() -> use.accept(store, output)));
    var result = driver.process("a");

    assertThatThrownBy(later.get(0)::run)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith(LOST)
        .hasMessageContaining("input-0");
    assertThat(result.outputs()).isEmpty();
    assertThatThrownBy(() -> driver.process("b"))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(LOST);
    assertThatThrownBy(driver::store).isInstanceOf(AssertionError.class);
  }

  @Test
  void theBuilderAndTheStoreOfABatchEndWithTheCall() throws Exception {
    StatefulStageProcessor stage =
        (batch, store) -> {
          var record = batch.records().get(0);
          var result = new Result.Builder().output("output", null, null, record);
          later.add(() -> result.output("output", null, null, record));
          later.add(() -> result.output("output", null, null, List.of(), List.of(record), null));
          later.add(() -> result.reject(record, "late"));
          later.add(() -> store.putText("key", "late"));
          return result.build();
        };

    StageTestDriver.ofBatches(stage).process("a");

    assertThat(later)
        .hasSize(8)
        .allSatisfy(use -> assertThatThrownBy(use::run).hasMessageStartingWith(LOST));
  }

  @Test
  void theDriverFindsAnOutputThatIsKeptForTheNextCall() {
    var finished = new ArrayList<String>();
    var driver =
        StageTestDriver.of(
            (record, output) -> {
              later.forEach(Runnable::run);
              later.add(() -> output.send(null, "late"));
              finished.add(record.text());
            });

    assertThatThrownBy(() -> driver.process("a"))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(LOST);
    assertThat(finished).as("the repetition is not disturbed").containsExactly("a", "a");
  }

  @Test
  void sendsWithinTheBatchArriveFromAnyThread() throws Exception {
    var driver =
        StageTestDriver.of(
            (record, output) -> {
              later.add(() -> output.send(null, record.text()));
              if (record.text().equals("last")) {
                CompletableFuture.runAsync(() -> later.forEach(Runnable::run)).join();
                later.clear();
              }
            });

    assertThat(driver.process("first", "last").outputs())
        .extracting(OutputRecord::text)
        .containsExactly("first", "last");
  }

  @Test
  void aBuilderMayBeCreatedInTheCallBeforeItsOwn() throws Exception {
    var builders = new ArrayList<>(List.of(new Result.Builder()));
    StageProcessor<Void> stage =
        (batch, state) -> {
          builders.add(new Result.Builder());
          var builder = builders.remove(0);
          var result = builder.build();
          builder.output("output", null, null, batch.records().get(0));
          return result;
        };

    assertThat(StageTestDriver.ofBatches(stage).process("a").outputs()).hasSize(1);
  }

  @Test
  void onlyARecordThatHasSucceededCanLoseAResult() throws Exception {
    var driver =
        StageTestDriver.withState(
                (record, store, output) -> {
                  later.add(
                      () -> {
                        store.putText("key", "late");
                        output.send(null, "late");
                      });
                  switch (record.text()) {
                    case "thrown" -> throw new RecordRejectedException("wrong");
                    case "rejected" -> output.reject("wrong");
                    case "failed" -> throw new IllegalStateException("no answer");
                    default -> {}
                  }
                })
            .withoutRepetition();
    var result = driver.process("good", "thrown", "rejected", "failed");

    later.subList(1, 4).forEach(Runnable::run);

    assertThat(result.rejectedRecords()).hasSize(3);
    assertThat(driver.store().size()).isZero();
    assertThatThrownBy(later.get(0)::run).hasMessageStartingWith(LOST);
  }
}
