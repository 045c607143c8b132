package io.hamstring.cli.runtime;

import io.hamstring.cli.watch.CommittedReader;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.operator.spec.SortedChains;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which time the sources of sorted chains must reach before a run with {@code --once} ends.
 */
sealed interface ChainClock extends AutoCloseable {

  /**
   * Returns that time as far as it is known. Call it after reading the stages' offsets, so that the
   * result covers all outputs that were committed with them.
   *
   * @param inputComplete whether all input is written, and no kill or request is pending
   */
  Instant goal(boolean inputComplete) throws IOException;

  /** What can make the results on a cluster differ from those of this run. */
  default List<String> warnings() {
    return List.of();
  }

  @Override
  default void close() {}

  /**
   * The clock on the user's Kafka. Its groups outlive the run, and their time cannot go back, so
   * the workers never get a final time there. The run waits out the chains' lateness instead.
   */
  final class Wall implements ChainClock {

    /** With a longer lateness, the newest records stay in the sort for the next run. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final Duration wait;
    private Instant goal;

    Wall(ChainDelays delays) {
      wait = delays.longest().compareTo(MAX_WAIT) < 0 ? delays.longest() : MAX_WAIT;
    }

    @Override
    public Instant goal(boolean inputComplete) {
      if (goal == null && inputComplete) {
        goal = Instant.now().plus(wait);
      }
      return goal == null ? Instant.now() : goal;
    }
  }

  /** The clock on the run's own broker, which gives the workers a {@link FinalTime}. */
  final class Simulated implements ChainClock {

    /** How far a timestamp can be ahead of the wall clock on a cluster. */
    private static final Duration MAX_AHEAD = Duration.ofHours(1);

    private final LocalCluster cluster;
    private final String namespace;
    private final SortedChains chains;
    private final FinalTime time;
    private CommittedReader reader;

    /** Must be created before the pipeline, so that no worker ever uses the wall clock. */
    Simulated(LocalCluster cluster, String namespace, SortedChains chains, Duration advance) {
      this.cluster = cluster;
      this.namespace = namespace;
      this.chains = chains;
      time = new FinalTime(chains, advance);
      cluster.adapt("ConfigMap", time::addTo);
    }

    @Override
    public Instant goal(boolean inputComplete) throws IOException {
      if (reader == null) {
        var kafka = KafkaConnection.plaintext(cluster.bootstrapServers());
        reader = new CommittedReader(kafka, time.topics(), Map.of());
      }
      reader.readToEnd(time::add);
      if (time.raise(!inputComplete)) {
        chains.members().forEach(stage -> cluster.rewrite(namespace, stage.rolloutStateName()));
        cluster.kubelet().refreshConfigMaps();
      }
      return time.value();
    }

    @Override
    public List<String> warnings() {
      return time
          .newest()
          .filter(newest -> newest.isAfter(Instant.now().plus(MAX_AHEAD)))
          .map(
              newest ->
                  ("the newest timestamp is %s; on a cluster, records are rejected if they are more"
                          + " than an hour ahead of the wall clock")
                      .formatted(newest))
          .stream()
          .toList();
    }

    @Override
    public void close() {
      Optional.ofNullable(reader).ifPresent(CommittedReader::close);
    }
  }
}
