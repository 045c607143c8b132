package io.hamstring.stage.internal;

import io.hamstring.stage.Destinations;
import io.hamstring.stage.OutputRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Fails a test if a worker would reject one of the output records. */
public final class OutputCheck {

  /** The default of the producer's {@code max.request.size}. */
  public static final int MAX_RECORD_BYTES = 1 << 20;

  private static final Pattern TOPIC_NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,249}");

  private final Destinations destinations;
  private final boolean knowsAllTopics;
  private final Set<String> existingTopics = new HashSet<>();
  private int maxBytes;

  private OutputCheck(List<String> outputTopics, boolean knowsAllTopics, int maxBytes) {
    this.destinations = Destinations.of(outputTopics);
    this.knowsAllTopics = knowsAllTopics;
    this.maxBytes = maxBytes;
  }

  /** Creates a check for a test that declares the stage's output topics. */
  public static OutputCheck of(List<String> outputTopics) {
    return new OutputCheck(outputTopics, true, MAX_RECORD_BYTES);
  }

  /**
   * Creates a check for a test that declares no output topics. Rejects only outputs that are always
   * invalid.
   */
  public static OutputCheck ofAnyPipeline() {
    return new OutputCheck(List.of(), false, Integer.MAX_VALUE);
  }

  public void allow(List<String> topics) {
    existingTopics.addAll(topics);
  }

  public void limitTo(int bytes) {
    maxBytes = bytes;
  }

  /** Validates the outputs, and returns them with the topics to which a worker would write them. */
  public List<OutputRecord> routed(List<OutputRecord> outputs) {
    var routed = new ArrayList<OutputRecord>();
    for (var output : outputs) {
      if (output.size() > maxBytes) {
        throw new AssertionError(
            "an output of the record %s has %d bytes, but Kafka takes %d; if your pipeline allows more, call withOutputLimit"
                .formatted(output.source(), output.size(), maxBytes));
      }
      routed.add(output.withTopic(topicOf(output.topic())));
    }
    return routed;
  }

  private String topicOf(String name) {
    if (name == null || !TOPIC_NAME.matcher(name).matches()) {
      throw new AssertionError(
          "the stage sent a record to '%s', which is not a valid name of a topic".formatted(name));
    }
    if (!knowsAllTopics || existingTopics.contains(name)) {
      return name;
    }
    return destinations
        .topicOf(name)
        .orElseThrow(
            () ->
                new AssertionError(
                    "the stage sent a record to '%s', but its destinations are %s; correct the name, or add it to the pipeline and to the test's StageContext"
                        .formatted(name, destinations.names())));
  }
}
