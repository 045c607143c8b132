package io.hamstring.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.records.TimerId;
import io.hamstring.contract.settings.SortSettings;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.TimerStore;
import io.hamstring.time.SortProcessor;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class StateEntriesTest {

  private static final Partition INPUT = new Partition("in", 2);
  private static final byte[] KEY = "a".getBytes(UTF_8);

  @SuppressWarnings("ArrayRecordComponent")
  private record Input(Partition partition, long offset, long timestamp, byte[] key, byte[] value)
      implements InputRecord {}

  @Test
  void theStateOfASortIsItsBufferedRecordsInTimeOrder() throws IOException {
    assertThat(linesOfSort(_ -> true))
        .containsExactly(
            "{\"key\":null,\"value\":\"v\",\"timestamp\":10,\"topic\":\"in\",\"partition\":2,\"offset\":1}",
            "{\"key\":\"a\",\"value\":null,\"timestamp\":20,\"topic\":\"in\",\"partition\":2,\"offset\":0}");
    assertThat(linesOfSort(key -> Arrays.equals(key, KEY))).hasSize(1);
  }

  @Test
  void pendingTimersFollowTheEntriesInFiringOrder() throws IOException {
    var later = TimerId.of(KEY, "later", 90);

    assertThat(linesWithTimers(_ -> true))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("{\"key\":\"a\",\"value\":\"v\""),
            line -> assertThat(line).startsWith("{\"key\":\"b\",\"timer\":\"sooner\""),
            line ->
                assertThat(line)
                    .isEqualTo(
                        "{\"key\":\"a\",\"timer\":\"later\",\"time\":90,\"id\":\"%s\",\"topic\":\"in\",\"partition\":2}",
                        later));
    assertThat(linesWithTimers(key -> Arrays.equals(key, KEY)))
        .hasSize(2)
        .last()
        .asString()
        .contains(later);
  }

  private static List<String> linesWithTimers(Predicate<byte[]> isWanted) throws IOException {
    var store = StateSnapshot.EMPTY.open();
    store.advanceTo(new Input(INPUT, 0, 20, KEY, null));
    store.putText("a", "v");
    var timers = new TimerStore(store);
    timers.set(KEY, "later", 90);
    timers.set("b", "sooner", 30);
    return lines(StageType.CUSTOM, store.snapshot(), isWanted);
  }

  private static List<String> linesOfSort(Predicate<byte[]> isWanted) throws IOException {
    var settings = new SortSettings(Duration.ZERO, SortSettings.Late.FORWARD);
    var records =
        List.of(
            new Input(INPUT, 0, 20, KEY, null), new Input(INPUT, 1, 10, null, new byte[] {'v'}));
    var state =
        new SortProcessor(settings, List.of("out"), Clock.systemUTC())
            .process(new Batch(INPUT, records), StateSnapshot.EMPTY)
            .state();
    return lines(StageType.SORT, state, isWanted);
  }

  private static List<String> lines(StageType type, StateSnapshot state, Predicate<byte[]> isWanted)
      throws IOException {
    var entries = new StateEntries(new WorkerSettingsBuilder().type(type).buildStage(), isWanted);
    state.changesSince(
        StateSnapshot.EMPTY,
        change ->
            entries.apply(
                "in", new ConsumerRecord<>("changelog", 2, 0, change.key(), change.value())));
    var lines = new ArrayList<String>();
    entries.write(lines::add);
    return lines;
  }
}
