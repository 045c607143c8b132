package io.hamstring.recovery.commit;

import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.recovery.partition.ChangelogWrite;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The changelog records of one transaction. These include slices, which are parts of a full copy of
 * a store. Used by the producer thread while it writes the transaction, and by the loop thread
 * before and after.
 */
final class ChangelogWrites {

  private final Map<Partition, byte[]> sliceStarts = new HashMap<>();
  private final List<ChangelogWrite> sent = new ArrayList<>();
  private long sliceBytes;

  void addSlice(Partition input, byte[] fromKey) {
    sliceStarts.put(input, fromKey);
  }

  /**
   * Sets the byte budget that all slices of this transaction share. On top of this budget, each
   * slice can copy an amount proportional to its partition's state changes.
   */
  void limitSlicesTo(long bytes) {
    sliceBytes = bytes;
  }

  void send(Collection<ChangelogUpdate> updates, Consumer<OutputRecord> producer) {
    long left = sliceBytes;
    for (var update : updates) {
      var write = new ChangelogWrite(update, producer);
      sent.add(write);
      write.sendChanges();
      var fromKey = sliceStarts.get(update.input());
      if (fromKey != null) {
        left = write.sendSlice(fromKey, left);
      }
    }
  }

  /**
   * Records the changelog offsets that were written. They can reveal a truncation, even if the
   * transaction was aborted.
   */
  void noteOffsets(TransactionAdmin admin) {
    if (!sent.isEmpty()) {
      var firstOffsets = admin.written();
      sent.forEach(write -> write.acknowledged(firstOffsets));
    }
  }

  List<ChangelogWrite> sent() {
    return sent;
  }

  /** The input partitions for which a slice was sent or attempted. */
  List<Partition> copied() {
    return sent.stream().filter(ChangelogWrite::hasSlice).map(ChangelogWrite::input).toList();
  }
}
