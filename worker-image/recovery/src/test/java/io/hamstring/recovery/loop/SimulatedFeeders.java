package io.hamstring.recovery.loop;

import io.hamstring.contract.settings.Feeder;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.simulation.SimulatedTable;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A chain of stages with one input partition each. The last stage writes a table's rows. */
final class SimulatedFeeders implements FeederClient {

  /** What the operator tells the reader; null while the reader cannot read it. */
  List<Feeder> listed;

  TableUnavailableException failure;
  int requests;

  private final List<Stage> stages = new ArrayList<>();
  private final Map<Feeder, Offsets> formerOffsets = new HashMap<>();

  private static final class Stage {
    private final List<Runnable> input = new ArrayList<>();
    private Feeder feeder;
    private int committed;
  }

  SimulatedFeeders(String... names) {
    for (var name : names) {
      var stage = new Stage();
      stage.feeder = new Feeder(name, name, List.of(name + "-in"), SimulatedTable.TOPIC);
      stages.add(stage);
    }
    listed = stages.stream().map(stage -> stage.feeder).toList();
  }

  Optional<List<Feeder>> list() {
    return Optional.ofNullable(listed);
  }

  /** Writes an event to the first stage's input. The last stage turns it into this row. */
  void write(Runnable row) {
    stages.get(0).input.add(row);
  }

  /** Lets one stage process and commit up to this number of records. */
  void commit(int index, int records) {
    var stage = stages.get(index);
    for (int i = 0; i < records && stage.committed < stage.input.size(); i++) {
      var row = stage.input.get(stage.committed++);
      if (index + 1 < stages.size()) {
        stages.get(index + 1).input.add(row);
      } else {
        row.run();
      }
    }
  }

  void commitAll() {
    for (int i = 0; i < stages.size(); i++) {
      commit(i, Integer.MAX_VALUE);
    }
  }

  /** Edits a stage. Its former group stays where it is, and its former input is never read. */
  void replace(int index, Feeder edited) {
    var former = stages.get(index);
    formerOffsets.put(former.feeder, offsets(former.feeder));
    former.feeder = edited;
    listed = stages.stream().map(stage -> stage.feeder).toList();
  }

  void rewind(int index) {
    stages.get(index).committed = 0;
  }

  void recreateInput(int index) {
    stages.get(index).input.clear();
    rewind(index);
  }

  @Override
  public Offsets offsets(Feeder feeder) {
    requests++;
    if (failure != null) {
      throw failure;
    }
    if (formerOffsets.containsKey(feeder)) {
      return formerOffsets.get(feeder);
    }
    var stage =
        stages.stream()
            .filter(one -> one.feeder.stage().equals(feeder.stage()))
            .findFirst()
            .orElseThrow();
    var partition = new Partition(feeder.inputs().get(0), 0);
    return new Offsets(
        Map.of(partition, (long) stage.input.size()), Map.of(partition, (long) stage.committed));
  }

  @Override
  public void close() {
    // All workers share this client.
  }
}
