package io.hamstring.worker.replay;

import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.records.DeadLetterRange;
import io.hamstring.contract.report.Details;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerProblem.DeadLetter;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StageProcessor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a worker reprocess its stage's dead letters. The dead-letter topic becomes an additional
 * input of the stage's group, so each dead letter is processed exactly once like any other record,
 * and nothing is written to an input topic.
 */
public final class DeadLetterReplay {

  private static final Logger LOG = LoggerFactory.getLogger(DeadLetterReplay.class);

  private static final int MAX_LISTED = 100;

  private final WorkerSettings settings;
  private final Instant since;
  private final boolean isRefused;

  /** The dead letters to reprocess, or null if there are none. */
  private final DeadLetterRange range;

  private final Set<DeadLetter> withoutBody = new CopyOnWriteArraySet<>();

  /**
   * Creates the replay of a worker, which may have nothing to do.
   *
   * @param requested the range that the operator has requested, if any
   */
  public DeadLetterReplay(
      WorkerSettings settings,
      StageProcessor<?> processor,
      Optional<DeadLetterRange> requested,
      Instant now) {
    this.settings = settings;
    this.since = now;
    // Refuse the replay for a stateful stage, because its state belongs to an input partition and a
    // dead letter is read from a different partition.
    this.isRefused =
        requested.isPresent() && (processor.initialState() != null || processor.lookBack() > 0);
    this.range = isRefused || topic() == null ? null : requested.orElse(null);
  }

  private String topic() {
    return settings.stage().onPoison().deadLetterTopic();
  }

  /** The worker's settings, with the dead-letter topic as an input if it is read. */
  public WorkerSettings settings() {
    return range == null
        ? settings
        : settings.withInputs(
            Stream.concat(settings.stage().inputs().stream(), Stream.of(topic()))
                .distinct()
                .toList());
  }

  /**
   * Wraps the loop's consumer so that it filters out the dead letters that are not to be
   * reprocessed. Records of other topics pass unchanged.
   */
  public ConsumerClient decorate(ConsumerClient consumer) {
    return range == null ? consumer : new FilteringConsumer(consumer, this::filter);
  }

  /** The replay problems to report to the operator. Safe to call from any thread. */
  public List<WorkerProblem> problems() {
    if (isRefused) {
      return List.of(
          new WorkerProblem(WorkerProblem.Kind.DEAD_LETTERS_REFUSED, "the stage has state", since));
    }
    var skipped = List.copyOf(withoutBody);
    return skipped.isEmpty()
        ? List.of()
        : List.of(
            new WorkerProblem(
                WorkerProblem.Kind.DEAD_LETTERS_WITHOUT_BODY,
                null,
                describe(skipped),
                since,
                skipped));
  }

  /** Lists as many positions as fit into a detail, so that none is cut in the middle. */
  private static String describe(List<DeadLetter> deadLetters) {
    var all = deadLetters.stream().map(DeadLetter::toString).collect(Collectors.joining(" "));
    return all.length() <= Details.MAX_LENGTH
        ? all
        : all.substring(0, all.lastIndexOf(' ', Details.MAX_LENGTH));
  }

  /**
   * Filters the dead letters in a poll. Positions are capped at the end of the range, so that the
   * next replay begins there.
   */
  PollResult filter(PollResult polled) {
    var records = new HashMap<>(polled.records());
    records.replaceAll(
        (partition, fetched) -> partition.topic().equals(topic()) ? replayed(fetched) : fetched);
    records.values().removeIf(List::isEmpty);
    var positions = new HashMap<>(polled.positions());
    positions.replaceAll(
        (partition, position) ->
            partition.topic().equals(topic()) && position.offset() > range.endOf(partition.number())
                ? Position.at(range.endOf(partition.number()))
                : position);
    return new PollResult(records, positions, polled.outOfRange(), polled.failures());
  }

  private List<InputRecord> replayed(List<InputRecord> fetched) {
    var replayed = new ArrayList<InputRecord>();
    for (var record : fetched) {
      if (record.offset() >= range.endOf(record.partition().number())) {
        continue;
      }
      if (record instanceof UnreadableRecords) {
        replayed.add(record);
        continue;
      }
      if (!isOfStage(settings, name -> ReplayedRecord.text(record, name))) {
        continue;
      }
      if (ReplayedRecord.text(record, DeadLetterHeaders.BODY).equals(DeadLetterHeaders.WHOLE)) {
        replayed.add(ReplayedRecord.of(record, settings.stage()));
      } else {
        var position = new DeadLetter(topic(), record.partition().number(), record.offset());
        LOG.warn(
            "cannot replay the dead letter at {} because it does not contain the original"
                + " record's content; the dead letter's headers identify the input record",
            position);
        if (withoutBody.size() < MAX_LISTED) {
          withoutBody.add(position);
        }
      }
    }
    return replayed;
  }

  /**
   * The value that {@link InputRecord#firstTopic()} returns when this dead letter is replayed.
   *
   * @param headers all headers of the dead letter, in order
   */
  public static Optional<String> firstTopic(WorkerSettings settings, List<RecordHeader> headers) {
    return ReplayedRecord.firstTopicOf(headers, settings.stage());
  }

  /**
   * Whether a dead letter is from this stage. Several stages and pipelines may share a dead-letter
   * topic, and even their input.
   *
   * @param headers returns the value of the last header with a given name, or an empty string
   */
  public static boolean isOfStage(WorkerSettings settings, UnaryOperator<String> headers) {
    var stage = settings.stage();
    var source = headers.apply(DeadLetterHeaders.TOPIC);
    if (!stage.inputs().contains(source) && !source.equals(stage.onPoison().deadLetterTopic())) {
      return false;
    }
    // Match either the consumer group or the stage and pipeline names. The group stays the same if
    // the stage is renamed, and the names stay the same if the group changes. Earlier releases
    // write neither the group nor the pipeline header.
    var pipeline = headers.apply(DeadLetterHeaders.PIPELINE);
    return headers.apply(DeadLetterHeaders.GROUP).equals(stage.group())
        || headers.apply(DeadLetterHeaders.STAGE).equals(stage.name())
            && (pipeline.isEmpty()
                || pipeline.equals(
                    DeadLetterHeaders.pipelineOf(settings.namespace(), settings.pipeline())));
  }
}
