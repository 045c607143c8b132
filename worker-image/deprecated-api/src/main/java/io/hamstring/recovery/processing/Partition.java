package io.hamstring.recovery.processing;

/**
 * A partition of a topic.
 *
 * @deprecated Use {@code io.hamstring.stage.Partition}.
 */
@Deprecated
public record Partition(String topic, int number) implements Comparable<Partition> {

  @Override
  public int compareTo(Partition other) {
    int byTopic = topic.compareTo(other.topic);
    return byTopic != 0 ? byTopic : Integer.compare(number, other.number);
  }

  @Override
  public String toString() {
    return topic + "-" + number;
  }
}
