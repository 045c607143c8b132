package io.hamstring.time;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.TopicNames;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.RepartitionSettings;
import io.hamstring.contract.settings.RepartitionSettings.Pointers;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code repartition} stage. It forwards each record to all output topics by key, with its
 * value and headers, and adds a header that names the record's first topic.
 */
final class RepartitionProcessor implements StageProcessor<Void> {

  static final String SOURCE_HEADER = "source";

  private final Map<String, Input> inputs = new HashMap<>();
  private final List<String> outputs;

  /** The outputs whose values the worker encodes from JSON, with a schema of the registry. */
  private final Set<String> encodedOutputs;

  /**
   * @param isFromStage whether the topic is the one from an upstream stage. In any other topic, a
   *     {@code source} header may be the producer's own, and mean something else.
   */
  private record Input(FieldReader.Paths paths, RecordHeader source, boolean isFromStage) {

    static Input of(String topic, Pointers pointers, Stage reader) {
      return new Input(
          FieldReader.Paths.of(pointers),
          new RecordHeader(SOURCE_HEADER, topic.getBytes(UTF_8)),
          Stream.of(StageType.values())
              .map(writer -> TopicNames.betweenStages(writer, reader.type(), reader.topicName()))
              .anyMatch(topic::endsWith));
    }
  }

  RepartitionProcessor(Stage stage) {
    RepartitionSettings.of(stage.config(), stage.inputs())
        .pointers()
        .forEach((topic, pointers) -> inputs.put(topic, Input.of(topic, pointers, stage)));
    outputs = stage.outputTopics(_ -> true);
    encodedOutputs =
        stage.formats().outputs().stream()
            .filter(schemas -> schemas.value() != null)
            .map(OutputSchemas::topic)
            .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Result<Void> process(Batch batch, Void state) {
    // The arrays never change, so the result needs none of the copies that its builder makes.
    var result =
        new Result<Void>(
            new ArrayList<>(batch.size() * outputs.size()),
            new ArrayList<>(),
            new ArrayList<>(),
            null);
    for (var record : batch.records()) {
      try {
        forward(record, result);
      } catch (RecordRejectedException invalid) {
        result.rejectedRecords().add(new RejectedRecord(record, invalid.getMessage()));
      }
    }
    return result;
  }

  private void forward(InputRecord record, Result<Void> result) {
    var input = inputs.get(record.firstTopic().orElse(null));
    if (input == null) {
      throw new RecordRejectedException(
          "unknown topic: the dead letter does not name one of the stage's inputs");
    }
    var key = record.decodedKey();
    long timestamp = Math.max(OutputRecord.TIME_OF_WRITING, record.timestamp());
    if (record.value() != null && !input.paths.isEmpty()) {
      var fields = new FieldReader(input.paths, record.value());
      key = input.paths.key() == null ? key : fields.key();
      timestamp = input.paths.timestamp() == null ? timestamp : fields.timestamp();
    }
    if (key == null) {
      throw new RecordRejectedException(
          record.value() == null
              ? "missing key: the record is a tombstone without a key"
              : "missing key: the record has no key; set config.key to take it from the value");
    }
    if (outputs.isEmpty()) {
      result
          .recordsWithoutOutput()
          .add(new RecordWithoutOutput(record, RecordOutcome.FILTERED, "no output topic"));
    }
    var headers = headers(record, input);
    for (int i = 0; i < outputs.size(); i++) {
      var topic = outputs.get(i);
      var value = encodedOutputs.contains(topic) ? record.value() : record.stored().value();
      result
          .outputs()
          .add(
              new OutputRecord(
                  topic,
                  key,
                  value,
                  headers,
                  record,
                  null,
                  i,
                  OutputRecord.NO_LOOK_BACK,
                  timestamp,
                  OutputRecord.ANY_PARTITION));
    }
  }

  private static List<RecordHeader> headers(InputRecord record, Input input) {
    var own = record.headers();
    if (input.isFromStage && record.header(SOURCE_HEADER) != null) {
      return own;
    }
    var headers = new ArrayList<RecordHeader>(own.size() + 1);
    headers.addAll(own);
    headers.add(input.source);
    return headers;
  }

  @Override
  public boolean isNonBlocking() {
    return true;
  }
}
