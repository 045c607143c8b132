package io.hamstring.worker.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.records.DeadLetterRange;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerProblem.DeadLetter;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OriginalRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which dead letters reach the stage, and in which form. */
class DeadLetterReplayTest {

  private static final Partition DEAD = new Partition("dead", 0);
  private static final Partition INPUT = new Partition("in", 0);
  private static final WorkerSettings SETTINGS = settings();

  private final DeadLetterReplay replay = replayOf((StageProcessor<Void>) (batch, state) -> null);

  private record Stored(
      Partition partition, long offset, long timestamp, List<RecordHeader> headers)
      implements InputRecord {

    @Override
    public byte[] key() {
      return null;
    }

    @Override
    public byte[] value() {
      return "value".getBytes(UTF_8);
    }
  }

  @Test
  void aLongListOfSkippedDeadLettersIsCutOnlyBetweenPositions() {
    long first = 1_000_000_000_000L;
    var range = DeadLetterRange.parse(String.valueOf(2 * first));
    var longReplay =
        new DeadLetterReplay(
            SETTINGS, (StageProcessor<Void>) (batch, state) -> null, range, Instant.EPOCH);
    var letters =
        LongStream.range(first, first + 150)
            .mapToObj(offset -> deadLetter(offset, "a", "in", "unreadable"))
            .toList();

    longReplay.filter(new PollResult(Map.of(DEAD, letters), Map.of(), Map.of()));

    var problem = longReplay.problems().get(0);
    assertThat(problem.deadLetters()).hasSize(100);
    assertThat(problem.detail().split(" "))
        .hasSize(71)
        .allMatch(one -> one.matches("dead-0@\\d{13}"));
  }

  @Test
  void onlyWholeDeadLettersOfThisStageBeforeTheEndPass() {
    var polled =
        poll(
            deadLetter(0, "a", "in", "whole"),
            deadLetter(1, "other-stage", "in", "whole"),
            deadLetter(2, "a", "of-another-pipeline", "whole"),
            deadLetter(3, "a", "in", "unreadable"),
            deadLetter(4, "a", "dead", "whole"),
            deadLetter(5, "a", "in", "whole"));

    assertThat(polled.records().get(DEAD)).extracting(InputRecord::offset).containsExactly(0L, 4L);
    assertThat(polled.positions())
        .containsEntry(DEAD, Position.at(5))
        .containsEntry(INPUT, Position.at(70));
    assertThat(polled.records().get(INPUT)).hasSize(1);
    assertThat(replay.problems()).extracting(WorkerProblem::detail).containsExactly("dead-0@3");
    assertThat(replay.problems().get(0).deadLetters())
        .containsExactly(new DeadLetter("dead", 0, 3));
    assertThat(replay.settings().stage().inputs()).containsExactly("in", "dead");
  }

  @Test
  void aCorruptBatchOfDeadLettersIsNotLeftOut() {
    var corrupt = new UnreadableRecords(DEAD, 1, 3, 0, ProblemCode.CORRUPT_BATCH, "corrupt");

    assertThat(poll(corrupt).records().get(DEAD)).containsExactly(corrupt);
  }

  @ParameterizedTest
  @CsvSource({
    "a, n/p, g, true",
    "a, n/other, other-group, false",
    "a, other/p, other-group, false",
    "other-stage, n/p, other-group, false",
    "former-name, n/former-name, g, true",
    "a, n/p, former-group, true"
  })
  void stageOfTheSameNameInAnotherPipelineKeepsItsDeadLetters(
      String stage, String pipeline, String group, boolean isOurs) {
    var headers = new ArrayList<>(deadLetter(0, stage, "in", "whole").headers());
    headers.add(header(DeadLetterHeaders.PIPELINE, pipeline));
    headers.add(header(DeadLetterHeaders.GROUP, group));

    assertThat(poll(new Stored(DEAD, 0, 0, headers)).records().containsKey(DEAD)).isEqualTo(isOurs);
  }

  /** A fingerprint is compared with the dead letter in Kafka, which has another timestamp. */
  @Test
  void recordKeepsItsStoredForm() {
    var letter = deadLetter(0, "a", "in", "whole");

    assertThat(poll(letter).records().get(DEAD).getFirst().stored()).isSameAs(letter);
  }

  @Test
  void recordHasItsOriginalHeadersAndTimestamp() {
    var record = poll(deadLetter(0, "a", "in", "whole")).records().get(DEAD).get(0);

    assertThat(record.headers()).extracting(RecordHeader::name).containsExactly("own");
    assertThat(record.timestamp()).isEqualTo(1234);
    assertThat(record.text()).isEqualTo("value");
  }

  @Test
  void onlyTheDeadLettersOwnHeaderNamesTheOriginal() {
    var headers = new ArrayList<>(deadLetter(0, "a", "in", "whole").headers());
    headers.add(0, header(DeadLetterHeaders.ORIGINAL, "other-id:1:2:other"));
    var inherited = new Stored(DEAD, 0, 0, List.copyOf(headers));
    headers.add(header(DeadLetterHeaders.ORIGINAL, "id:3:4:a: group"));

    assertThat(poll(inherited, new Stored(DEAD, 1, 0, headers)).records().get(DEAD))
        .extracting(record -> record.original().orElse(null))
        .containsExactly(null, new OriginalRecord("a: group", "id", 3, 4));
  }

  @ParameterizedTest
  @CsvSource({
    "in, in, , in",
    "in refunds, refunds, , refunds",
    "in refunds, dead, refunds, refunds",
    "in refunds, dead, , ",
    "in, dead, , in",
    "in, dead, former-input, former-input"
  })
  void theFirstTopicIsKnownOrEmpty(String inputs, String topic, String named, String expected) {
    var headers = new ArrayList<>(deadLetter(0, "a", topic, "whole").headers());
    headers.add(0, header(DeadLetterHeaders.FIRST_TOPIC, "of-an-earlier-stage"));
    if (named != null) {
      headers.add(header(DeadLetterHeaders.FIRST_TOPIC, named));
    }
    var settings = SETTINGS.withInputs(List.of(inputs.split(" ")));
    var stage = StageProcessor.of((record, output) -> {});
    var polled = Map.of(DEAD, List.<InputRecord>of(new Stored(DEAD, 0, 0, headers)));

    var replayed =
        new DeadLetterReplay(settings, stage, DeadLetterRange.parse("5"), Instant.EPOCH)
            .filter(new PollResult(polled, Map.of(), Map.of()));

    assertThat(replayed.records().get(DEAD).get(0).firstTopic().orElse(null)).isEqualTo(expected);
  }

  @Test
  void stageWithStateRefuses() {
    var stateful = replayOf(StatefulStageProcessor.of((record, store, output) -> {}));

    assertThat(stateful.settings()).isEqualTo(SETTINGS);
    assertThat(stateful.problems())
        .extracting(WorkerProblem::kind)
        .containsExactly(WorkerProblem.Kind.DEAD_LETTERS_REFUSED);
  }

  private static DeadLetterReplay replayOf(StageProcessor<?> processor) {
    return new DeadLetterReplay(SETTINGS, processor, DeadLetterRange.parse("5"), Instant.EPOCH);
  }

  private PollResult poll(InputRecord... deadLetters) {
    return replay.filter(
        new PollResult(
            Map.of(DEAD, List.of(deadLetters), INPUT, List.of(new Stored(INPUT, 69, 0, List.of()))),
            Map.of(DEAD, Position.at(deadLetters.length), INPUT, Position.at(70)),
            Map.of()));
  }

  private static InputRecord deadLetter(long offset, String stage, String topic, String body) {
    return new Stored(
        DEAD,
        offset,
        9999,
        List.of(
            header("own", "x"),
            header(DeadLetterHeaders.BODY, body),
            header(DeadLetterHeaders.STAGE, stage),
            header(DeadLetterHeaders.TOPIC, topic),
            header(DeadLetterHeaders.TIMESTAMP, "1234")));
  }

  private static RecordHeader header(String name, String value) {
    return new RecordHeader(name, value.getBytes(UTF_8));
  }

  private static WorkerSettings settings() {
    var onPoison = new WorkerSettings.OnPoison(1, "dead", WorkerSettings.OnPoison.Then.STOP);
    return new WorkerSettingsBuilder()
        .namespace("n")
        .pipeline("p")
        .name("a")
        .group("g")
        .className("C")
        .onPoison(onPoison)
        .build();
  }
}
