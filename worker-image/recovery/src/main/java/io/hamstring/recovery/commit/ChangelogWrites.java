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
 * The changelog records of one transaction. The loop thread uses it before and after the producer
 * thread has the transaction.
 */
final class ChangelogWrites {

  private final Map<Partition, byte[]> sliceStarts = new HashMap<>();
  private final List<ChangelogWrite> sent = new ArrayList<>();
  private long sliceBytes;

  void addSlice(Partition input, byte[] fromKey) {
    sliceStarts.put(input, fromKey);
  }

  /** Sets the size that all slices share, beyond what each gets for its partition's changes. */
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

  /** Those of an aborted transaction matter too, because they can show a truncation. */
  void noteOffsets(TransactionAdmin admin) {
    if (!sent.isEmpty()) {
      var firstOffsets = admin.written();
      sent.forEach(write -> write.acknowledged(firstOffsets));
    }
  }

  List<ChangelogWrite> sent() {
    return sent;
  }

  /** The input partitions for which it has sent a slice, or has tried to. */
  List<Partition> copied() {
    return sent.stream().filter(ChangelogWrite::hasSlice).map(ChangelogWrite::input).toList();
  }
}
