package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a transaction writes to the changelog of a partition.
 *
 * @param from the content of the changelog before the transaction
 * @param to its content afterwards
 */
public record ChangelogUpdate(Partition input, String topic, StateSnapshot from, StateSnapshot to) {

  /** Creates one record for each key that differs. */
  public void forEachRecord(Consumer<OutputRecord> receiver) {
    var source = new WholePartition(input);
    to.changesSince(
        from,
        change ->
            receiver.accept(
                new OutputRecord(topic, change.key(), change.value(), List.of(), source, 0)
                    .withPartition(input.number())));
  }

  /** Stands for the source of a changelog record, which is no single input record. */
  public record WholePartition(Partition partition) implements InputRecord {

    @Override
    public long offset() {
      return -1;
    }

    @Override
    public long timestamp() {
      return OutputRecord.TIME_OF_WRITING;
    }

    @Override
    public byte[] key() {
      return null;
    }

    @Override
    public byte[] value() {
      return null;
    }
  }
}
