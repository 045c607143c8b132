package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejectionTest {

  private static final byte[] ACCOUNT = {1};

  private static List<String> values(Result<?> result) {
    return result.outputs().stream()
        .map(output -> new String(output.value(), StandardCharsets.UTF_8))
        .toList();
  }

  private static void book(InputRecord record, StateStore store, RecordOutput output) {
    var stored = store.get(ACCOUNT);
    int balance = stored == null ? 0 : Integer.parseInt(new String(stored, StandardCharsets.UTF_8));
    balance += Integer.parseInt(new String(record.value(), StandardCharsets.UTF_8));
    var text = String.valueOf(balance).getBytes(StandardCharsets.UTF_8);
    store.put(ACCOUNT, text);
    output.send(ACCOUNT, text);
    if (balance > 120) {
      throw new RecordRejectedException("above the limit");
    }
  }

  @Test
  void theExceptionDiscardsOutputsAndState() throws Exception {
    var result = StageTestDriver.withState(RejectionTest::book).process("100", "50", "1");

    assertThat(values(result)).containsExactly("100", "101");
    assertThat(result.recordsWithoutOutput()).isEmpty();
    assertThat(result.rejectedRecords())
        .singleElement()
        .returns(1L, rejected -> rejected.record().offset())
        .returns("above the limit", RejectedRecord::reason);
  }

  @Test
  void rejectDiscardsEarlierAndLaterOutputsAndTheState() throws Exception {
    var driver =
        StageTestDriver.withState(
            (record, store, output) -> {
              store.putText(record.text(), "seen");
              output.send(null, record.text() + "1");
              if (record.text().equals("b")) {
                output.reject("bad");
              }
              output.send(null, record.text() + "2");
            });

    var result = driver.process("a", "b", "c");

    assertThat(values(result)).containsExactly("a1", "a2", "c1", "c2");
    assertThat(result.rejectedRecords()).extracting(RejectedRecord::reason).containsExactly("bad");
    assertThat(driver.store().get("b")).isNull();
  }

  @Test
  void aBatchKeepsOnlyTheOutputsThatAnAcceptedRecordContributesTo() throws Exception {
    StageProcessor<Void> stage =
        (batch, state) -> {
          var result = new Result.Builder();
          var records = batch.records();
          records.forEach(record -> result.output("output", null, record.value(), record));
          for (var sources : List.of(records, records.subList(1, 3))) {
            var value = ("of " + sources.size()).getBytes(StandardCharsets.UTF_8);
            result.output("output", null, value, List.of(), sources, new long[0]);
          }
          return result.reject(records.get(1), "bad").reject(records.get(2), "bad").build();
        };

    assertThat(values(StageTestDriver.ofBatches(stage).process("a", "b", "c")))
        .containsExactly("a", "of 3");
  }

  @ParameterizedTest(name = "the stage throws: {0}")
  @ValueSource(booleans = {true, false})
  void aBatchStageUndoesTheStateOfARejectedRecord(boolean isThrown) throws Exception {
    StatefulStageProcessor stage =
        (batch, store) -> {
          var result = new Result.Builder();
          for (var record : batch.records()) {
            var before = store.snapshot();
            store.putText("all", Objects.toString(store.getText("all"), "") + record.text());
            result.output("output", null, store.get("all"), record);
            if (record.text().equals("b")) {
              if (isThrown) {
                throw new RecordRejectedException("bad");
              }
              store.rollBackTo(before);
              result.reject(record, "bad");
            }
          }
          return result.build();
        };

    assertThat(values(StageTestDriver.ofBatches(stage).process("a", "b", "c")))
        .containsExactly("a", "ac");
  }

  @Test
  void theDriverFindsTheRecordAmongThoseOfAFailedRequest() throws Exception {
    var stage =
        new StageProcessor<Void>() {
          @Override
          public Result<Void> process(Batch batch, Void state) throws Exception {
            return processUntilFailure(batch, state).orThrow();
          }

          @Override
          public PartialResult<Void> processUntilFailure(Batch batch, Void state) {
            var result = new Result.Builder();
            if (batch.records().stream().anyMatch(record -> record.offset() == 2)) {
              return new PartialResult<>(
                  result.build(), 0, new RecordConflictException("no parent", null), batch.size());
            }
            batch
                .records()
                .forEach(record -> result.output("output", null, record.value(), record));
            return new PartialResult<>(result.build(), batch.size(), null);
          }
        };

    var result = StageTestDriver.ofBatches(stage).process("a", "b", "c", "d");

    assertThat(values(result)).containsExactly("a", "b", "d");
    assertThat(result.rejectedRecords())
        .extracting(RejectedRecord::reason)
        .containsExactly("no parent");
  }

  @Test
  void theDriverGivesUpNoUndecidedRecord() {
    var driver =
        StageTestDriver.of(
            (record, output) -> {
              throw new UndecidedFailureException("unknown schema", null);
            });

    assertThatThrownBy(() -> driver.process("a", "b"))
        .isInstanceOf(UndecidedFailureException.class);
  }
}
