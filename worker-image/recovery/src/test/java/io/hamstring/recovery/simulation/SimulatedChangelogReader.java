package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.List;
import java.util.function.Predicate;

/** Reads the committed records of a changelog. */
record SimulatedChangelogReader(SimulatedClientFactory client) implements ChangelogReader {

  @Override
  public String check(Partition changelog) {
    client.call();
    if (!client.kafka.topics.partitions(List.of(changelog.topic())).contains(changelog)) {
      throw new KafkaCallException(FailureKind.TOPIC_MISSING, "create " + changelog, null);
    }
    return client.kafka.topics.id(changelog.topic()).orElseThrow();
  }

  @Override
  public void read(Partition changelog, Predicate<StateSnapshot.Change> receiver) {
    client.call();
    client.kafka.changelogReads++;
    for (var record : client.kafka.changelog(changelog)) {
      if (!receiver.test(new StateSnapshot.Change(record.key(), record.value()))) {
        return;
      }
    }
  }

  @Override
  public void close() {
    // It has no connections.
  }
}
