package io.hamstring.bench.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateSnapshot.Change;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.IntFunction;

/** Prints the live heap per key of restored stores, in whichever build is on the class path. */
public final class StoreMemoryMain {

  private StoreMemoryMain() {}

  /** The only argument is the number of keys. */
  public static void main(String[] arguments) {
    int keys = Integer.parseInt(arguments[0]);
    long start = System.currentTimeMillis();
    long timeToLive = Duration.ofDays(1).toMillis();
    System.out.printf(
        Locale.ROOT,
        "%.0f bytes per 36-byte key with a 4-byte value and a TTL, %.0f per 12-byte key with a 20-byte value%n",
        bytesPerKey(keys, i -> change(id(i), 4, start + i + timeToLive, start + i)),
        bytesPerKey(keys, i -> change(id(i).substring(24), 20, Long.MAX_VALUE, -1)));
  }

  private static String id(int number) {
    var random = new SplittableRandom(number);
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }

  /** A changelog record. Its value is a format version, the expiry time and the stage's value. */
  private static Change change(String key, int valueBytes, long expiresAt, long writtenAt) {
    var value = ByteBuffer.allocate(1 + Long.BYTES + valueBytes).put((byte) 1).putLong(expiresAt);
    return new Change(("k" + key).getBytes(UTF_8), value.array(), writtenAt);
  }

  private static double bytesPerKey(int keys, IntFunction<Change> changes) {
    long before = liveBytes();
    var store =
        StateSnapshot.fromChangelog(
            new AbstractList<Change>() {
              @Override
              public Change get(int index) {
                return changes.apply(index);
              }

              @Override
              public int size() {
                return keys;
              }
            });
    return (double) (liveBytes() - before) / store.totals().entries();
  }

  static long liveBytes() {
    var memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }
}
