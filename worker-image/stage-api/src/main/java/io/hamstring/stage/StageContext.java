package io.hamstring.stage;

import java.util.List;
import java.util.Map;

/**
 * What a stage knows about its place in the pipeline.
 *
 * @param stage name of the stage
 * @param outputTopics topics that the stage writes
 * @param config the stage's {@code config} in the pipeline
 * @param observer for stages that split their batches into calls for single records
 */
public record StageContext(
    String stage, List<String> outputTopics, Map<String, Object> config, RecordObserver observer) {

  public StageContext {
    outputTopics = List.copyOf(outputTopics);
    config = Map.copyOf(config);
  }

  /** Creates a context in which nothing observes the records. */
  public StageContext(String stage, List<String> outputTopics, Map<String, Object> config) {
    this(stage, outputTopics, config, RecordObserver.NONE);
  }
}
