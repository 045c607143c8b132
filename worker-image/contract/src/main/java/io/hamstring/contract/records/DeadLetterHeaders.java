package io.hamstring.contract.records;

/** Headers of a dead letter. They say where the record came from and why it failed. */
public final class DeadLetterHeaders {

  public static final String PREFIX = "hamstring-dead-letter-";

  /**
   * The first of these headers. It is {@link #WHOLE} if the dead letter has the record's content.
   */
  public static final String BODY = PREFIX + "body";

  public static final String WHOLE = "whole";
  public static final String TIMESTAMP = PREFIX + "timestamp";
  public static final String STAGE = PREFIX + "stage";
  public static final String PIPELINE = PREFIX + "pipeline";
  public static final String GROUP = PREFIX + "group";
  public static final String TOPIC = PREFIX + "topic";
  public static final String PARTITION = PREFIX + "partition";
  public static final String OFFSET = PREFIX + "offset";

  /** The input topic of a record that has failed again in a replay, if it is known. */
  public static final String FIRST_TOPIC = PREFIX + "first-topic";

  /** The record that first failed. Only a stage of type {@code sql} writes it. */
  public static final String ORIGINAL = PREFIX + "original";

  public static final String STACK_TRACE = PREFIX + "stack-trace";

  private DeadLetterHeaders() {}

  /** The value of {@link #PIPELINE}. */
  public static String pipelineOf(String namespace, String name) {
    return namespace + "/" + name;
  }
}
