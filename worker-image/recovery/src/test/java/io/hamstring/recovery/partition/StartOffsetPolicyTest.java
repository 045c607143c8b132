package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.partition.StartDecision.Reset;
import io.hamstring.recovery.partition.StartDecision.Resume;
import io.hamstring.recovery.partition.StartDecision.Validate;
import io.hamstring.stage.Partition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has the offsets 10 to 50 in leader epoch 3, and a transaction is open from offset 40. */
class StartOffsetPolicyTest {

  private static final Partition PARTITION = new Partition("in", 1);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                  | offset | epoch | metadata          | lost | look-back | decision
          in range                | 30     | 3     | cluster=c topic=t |      | false     | resume 30@3
          clean election          | 30     | 1     | cluster=c topic=t |      | false     | resume 30@1
          open transaction        | 45     | 3     | cluster=c topic=t |      | false     | resume 45@3
          deleted by retention    | 5      | 3     | cluster=c topic=t |      | false     | resume 5@3
          restore, same epoch     | 60     | 3     | cluster=c topic=t |      | false     | LOG_TRUNCATED 60 to 50@-1
          restore, lower epoch    | 60     | 4     | cluster=c topic=t | 60   | false     | LOG_TRUNCATED 60 to 50@-1
          divergence unknown      | 60     | 1     | cluster=c topic=t |      | false     | validate 60@1
          divergence known        | 60     | 1     | cluster=c topic=t | 20   | false     | LOG_TRUNCATED 60 to 20@2
          log has grown again     | 30     | 1     | topic=t           | 20   | false     | LOG_TRUNCATED 30 to 20@2
          divergence deleted      | 30     | 1     | cluster=c topic=t | 5    | false     | LOG_TRUNCATED 30 to 10@-1
          look-back with records  | 30     | 1     | cluster=c topic=t |      | true      | validate 30@1
          look-back at the end    | 40     | 1     | cluster=c topic=t |      | true      | resume 40@1
          other client            | 30     | 0     | ''                | 10   | true      | resume 30@-1
          other client, truncated | 60     | 0     | ''                | 10   | false     | LOG_TRUNCATED 60 to 50@-1
          other cluster           | 30     | 1     | cluster=x topic=y | 20   | false     | resume 30@-1
          recreated topic         | 30     | 3     | cluster=c topic=y |      | false     | TOPIC_RECREATED -1 to 10@-1
          """)
  void withCommittedOffset(
      String name,
      long offset,
      int epoch,
      String metadata,
      Long lost,
      boolean hasLookBack,
      String expected) {
    var snapshot =
        snapshot(Map.of(PARTITION, new CommittedOffset(new Position(offset, epoch), metadata)));
    var local =
        new StartOffsetPolicy.LocalView(
            "t", false, Optional.empty(), Optional.ofNullable(lost), false);

    var decision =
        new StartOffsetPolicy(OffsetReset.NONE, hasLookBack).decide(PARTITION, snapshot, local);

    assertThat(textOf(decision)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case              | reset    | first ID | former | sibling | decision
          earliest            | EARLIEST | t        |        | of=2    | DELETED_BEFORE_FIRST_READ 0 to 10@-1
          latest              | LATEST   | t        |        | of=2    | NO_COMMITTED_OFFSET -1 to 40@-1
          added partition     | LATEST   | t        |        | of=1    | DELETED_BEFORE_FIRST_READ 0 to 10@-1
          added, other client | NONE     | t        |        | ''      | DELETED_BEFORE_FIRST_READ 0 to 10@-1
          expired offset      | LATEST   | t        | 30     | of=2    | OFFSET_VANISHED 30 to 30@-1
          expired, truncated  | EARLIEST | t        | 60     | of=2    | OFFSET_VANISHED 60 to 50@-1
          recreated topic     | LATEST   | y        |        | of=2    | TOPIC_RECREATED -1 to 10@-1
          """)
  void withoutCommittedOffset(
      String name,
      OffsetReset reset,
      String firstId,
      Long former,
      String sibling,
      String expected) {
    var snapshot =
        snapshot(Map.of(new Partition("in", 0), new CommittedOffset(Position.at(1), sibling)));
    var local =
        new StartOffsetPolicy.LocalView(
            firstId, false, Optional.ofNullable(former), Optional.empty(), false);

    var decision = new StartOffsetPolicy(reset, false).decide(PARTITION, snapshot, local);

    assertThat(textOf(decision)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case           | fetched | epoch | lost | change
          in range         | 45      | 3     | 45   |
          retention        | 5       | 3     | 5    | RECORDS_DELETED 5 to 10@-1
          restore          | 60      | 4     | 60   | LOG_TRUNCATED 60 to 50@-1
          unclean election | 30      | 2     | 20   | LOG_TRUNCATED 30 to 20@3
          """)
  void outOfRange(String name, long fetched, int epoch, long lost, String expected) {
    var change =
        StartOffsetPolicy.intoRange(
            PARTITION, snapshot(Map.of()), new Position(fetched, epoch), lost);

    assertThat(change.map(StartOffsetPolicyTest::textOf)).isEqualTo(Optional.ofNullable(expected));
  }

  private static OffsetSnapshot snapshot(Map<Partition, CommittedOffset> committed) {
    return new OffsetSnapshot(
        "c",
        Map.of("in", new OffsetSnapshot.Topic("t", 2)),
        committed,
        Set.of(),
        Map.of(PARTITION, new OffsetSnapshot.Range(10, 40, 50)),
        Map.of(PARTITION, 3));
  }

  private static String textOf(StartDecision decision) {
    if (decision instanceof Reset reset) {
      return textOf(reset.change());
    }
    return decision instanceof Resume resume
        ? "resume " + textOf(resume.position())
        : "validate " + textOf(((Validate) decision).position());
  }

  private static String textOf(PositionChange change) {
    return change.kind() + " " + change.from() + " to " + textOf(change.to());
  }

  private static String textOf(Position position) {
    return position.offset() + "@" + position.leaderEpoch();
  }
}
