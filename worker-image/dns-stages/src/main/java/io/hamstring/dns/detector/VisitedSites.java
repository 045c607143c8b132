package io.hamstring.dns.detector;

import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The existing sites that a client queried in each minute. Each visit is packed into one {@code
 * long}: the minute, a hash of the domain, and a bit for a server failure. These entries are kept
 * sorted.
 */
final class VisitedSites {

  private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);

  /**
   * The maximum number of sites stored per minute. Storing more would not change the score: {@link
   * DgaScore} tolerates more missing domains the more sites a client visits, and at this number it
   * already tolerates as many as a window can hold.
   */
  private static final int MAX_PER_MINUTE = 200;

  private static final int MAX_ENTRIES = 30 * MAX_PER_MINUTE;
  private static final long FAILED = 1;

  private long[] entries;
  private int size;

  /**
   * The number of distinct sites visited, and how many of them had a lookup with a server failure.
   */
  record Count(int sites, int failed) {}

  VisitedSites() {
    this(new long[0]);
  }

  private VisitedSites(long[] entries) {
    this.entries = entries;
    this.size = entries.length;
  }

  static VisitedSites read(ValueReader in) {
    if (in.version() > 1) {
      return new VisitedSites(in.getLongs());
    }
    var sites = new VisitedSites();
    for (int left = in.getInt(); left > 0; left--) {
      sites.add(in.getInt(), TimeUnit.SECONDS.toMicros(in.getInt()), in.getByte() != 0);
    }
    return sites;
  }

  void writeTo(ValueWriter out) {
    out.putLongs(entries, size);
  }

  /** Records a visit, and returns whether it was added. */
  boolean add(RegisteredDomain domain, long time, boolean failed) {
    return add(hash(domain), time, failed);
  }

  private boolean add(int hash, long time, boolean failed) {
    long entry = entry(time, hash) | (failed ? FAILED : 0);
    int index = -Arrays.binarySearch(entries, 0, size, entry) - 1;
    if (index < 0 || size == MAX_ENTRIES || start(time + MINUTE) - start(time) >= MAX_PER_MINUTE) {
      return false;
    }
    if (size == entries.length) {
      entries = Arrays.copyOf(entries, size + size / 2 + 8);
    }
    System.arraycopy(entries, index, entries, index + 1, size++ - index);
    entries[index] = entry;
    return true;
  }

  /**
   * Records a visit under the full queried name instead of its registered domain. Returns whether
   * the visit was added.
   */
  boolean addName(String name, long time) {
    return add(Finding.hash(name), time, false);
  }

  /**
   * Removes a name from the minutes between {@code from} and {@code to}, and returns a timestamp
   * for each minute that contained it.
   */
  List<Long> removeName(String name, long from, long to) {
    var times = new ArrayList<Long>();
    int hash = Finding.hash(name);
    for (long time = from; time < to + MINUTE; time += MINUTE) {
      if (remove(hash, time)) {
        times.add(time);
      }
    }
    return times;
  }

  void remove(RegisteredDomain domain, long time) {
    remove(hash(domain), time);
  }

  private boolean remove(int hash, long time) {
    int index = Arrays.binarySearch(entries, 0, size, entry(time, hash));
    if (index >= 0) {
      System.arraycopy(entries, index + 1, entries, index, --size - index);
    }
    return index >= 0;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /**
   * Whether a successful visit to the domain is recorded in one of the minutes from {@code from} to
   * {@code to}.
   */
  boolean contains(RegisteredDomain domain, long from, long to) {
    for (long time = from; time < to + MINUTE; time += MINUTE) {
      if (Arrays.binarySearch(entries, 0, size, entry(time, hash(domain))) >= 0) {
        return true;
      }
    }
    return false;
  }

  /** Counts the sites of the minutes from {@code from} to {@code to}. */
  Count count(long from, long to) {
    int start = start(from);
    var visits = new int[start(to + MINUTE) - start];
    Arrays.setAll(visits, i -> (int) entries[start + i]);
    Arrays.sort(visits);
    int sites = 0;
    int failed = 0;
    for (int i = 0; i < visits.length; i++) {
      if (i == visits.length - 1 || visits[i] >> 1 != visits[i + 1] >> 1) {
        sites++;
        failed += (int) (visits[i] & FAILED);
      }
    }
    return new Count(sites, failed);
  }

  /**
   * Drops the visits that are too old to be needed, and also the oldest ones if the list is more
   * than three quarters full.
   */
  void forgetOutdated(EvidenceClock clock) {
    int kept = 0;
    for (int i = Math.max(0, size - MAX_ENTRIES + MAX_ENTRIES / 4); i < size; i++) {
      long time = (entries[i] >> Integer.SIZE) * MINUTE;
      if (clock.needs(time, time + MINUTE, EvidenceClock.WINDOW)) {
        entries[kept++] = entries[i];
      }
    }
    size = kept;
  }

  /** The index of the first entry that is not before the minute of this time. */
  private int start(long time) {
    int found = Arrays.binarySearch(entries, 0, size, entry(time, 0));
    return found < 0 ? -found - 1 : found;
  }

  private static long entry(long time, int hash) {
    return Math.floorDiv(time, MINUTE) << Integer.SIZE | Integer.toUnsignedLong(hash << 1);
  }

  /**
   * An explicit hash, because it is stored and a Java record's {@code hashCode} may differ between
   * Java versions.
   */
  private static int hash(RegisteredDomain domain) {
    return 31 * domain.label().hashCode() + domain.suffix().hashCode();
  }
}
