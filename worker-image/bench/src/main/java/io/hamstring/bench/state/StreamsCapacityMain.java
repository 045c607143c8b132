package io.hamstring.bench.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.Stores;

/**
 * Prints the live heap per ID in the in-memory store of Kafka Streams, and how many IDs would fill
 * a whole heap. An application holds fewer, because it also requires memory for its clients.
 */
public final class StreamsCapacityMain {

  private static final int IDS = 500_000;

  private StreamsCapacityMain() {}

  /** The arguments are heap sizes in MiB. */
  public static void main(String[] arguments) {
    var store = Stores.inMemoryKeyValueStore("ids").get();
    long before = StoreMemoryMain.liveBytes();
    for (int i = 0; i < IDS; i++) {
      store.put(Bytes.wrap(DeduplicationStage.id(i)), "seen".getBytes(UTF_8));
    }
    double bytes = (double) (StoreMemoryMain.liveBytes() - before) / store.approximateNumEntries();
    for (var mebibytes : arguments) {
      System.out.printf(
          Locale.ROOT,
          "capacity, Kafka Streams: at most %,.0f keys of %.0f bytes in a heap of %s MiB%n",
          (Long.parseLong(mebibytes) << 20) / bytes,
          bytes,
          mebibytes);
    }
  }
}
