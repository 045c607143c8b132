package io.hamstring.worker.replay;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.client.TimeReader;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A consumer that applies a filter to the result of each poll. */
record FilteringConsumer(ConsumerClient consumer, UnaryOperator<PollResult> filter)
    implements ConsumerClient {

  @Override
  public PollResult poll(Duration timeout) {
    return filter.apply(consumer.poll(timeout));
  }

  @Override
  public void subscribe(RebalanceListener listener) {
    consumer.subscribe(listener);
  }

  @Override
  public void keepConnectionsOpen(Duration timeout) {
    consumer.keepConnectionsOpen(timeout);
  }

  @Override
  public void wakeUp() {
    consumer.wakeUp();
  }

  @Override
  public void searchReleasedPartitions() {
    consumer.searchReleasedPartitions();
  }

  @Override
  public boolean mustJoinAgain() {
    return consumer.mustJoinAgain();
  }

  @Override
  public void joinAgain() {
    consumer.joinAgain();
  }

  @Override
  public GroupMembership membership() {
    return consumer.membership();
  }

  @Override
  public void pause(Set<Partition> partitions) {
    consumer.pause(partitions);
  }

  @Override
  public void resume(Set<Partition> partitions) {
    consumer.resume(partitions);
  }

  @Override
  public void seek(Partition partition, Position position) {
    consumer.seek(partition, position);
  }

  @Override
  public OffsetSnapshot readOffsets(Set<Partition> partitions, ReadLimits limits) {
    return consumer.readOffsets(partitions, limits);
  }

  @Override
  public Duration lastReadTime() {
    return consumer.lastReadTime();
  }

  @Override
  public Optional<Map<Partition, CommittedOffset>> committedOffsets(Set<Partition> partitions) {
    return consumer.committedOffsets(partitions);
  }

  @Override
  public int highestEpochSeen(Partition partition) {
    return consumer.highestEpochSeen(partition);
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions) {
    return consumer.verifiedLogEnds(partitions);
  }

  @Override
  public TimeReader timeReader() {
    return consumer.timeReader();
  }

  @Override
  public Duration timeSinceLastResponse() {
    return consumer.timeSinceLastResponse();
  }

  @Override
  public Optional<WorkerProblem> problem() {
    return consumer.problem();
  }

  @Override
  public OptionalLong lag(Partition partition) {
    return consumer.lag(partition);
  }

  @Override
  public OptionalLong knownEnd(Partition partition) {
    return consumer.knownEnd(partition);
  }

  @Override
  public boolean mayBeRecreated(String topic) {
    return consumer.mayBeRecreated(topic);
  }

  @Override
  public void close(Duration timeout) {
    consumer.close(timeout);
  }
}
