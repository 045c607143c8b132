package io.hamstring.dns.detector;

import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The names that a client asked for below one registered domain, counted in bins of ten seconds of
 * log time. A late line counts in its own bin, so the order of the lines does not matter. That
 * order changes when an earlier stage restarts.
 */
final class EncodedNames implements StateValue {

  private static final long BIN_MICROS = 10_000_000;

  /** The distance between the first and the last bin of a window: five minutes. */
  private static final int WINDOW_BINS = 30;

  /** A window, and 15 minutes by which a line may be late. */
  private static final int RETAINED_BINS = WINDOW_BINS + 90;

  /** How many names are remembered, so that each counts once. */
  private static final int MAX_NAMES = 500;

  /** How many names are remembered with their log lines, as in HAMSTRING. */
  private static final int MAX_LINES = 10;

  /** In the order of time. */
  private final List<Bin> bins;

  // Both are in the order of arrival.
  private final List<Name> names;
  private final List<EvidenceLine> lines;

  private double score;

  EncodedNames() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  private EncodedNames(List<Bin> bins, List<Name> names, List<EvidenceLine> lines) {
    this.bins = bins;
    this.names = names;
    this.lines = lines;
  }

  static EncodedNames read(ValueReader in) {
    return new EncodedNames(
        in.getList(Bin::read), in.getList(Name::read), in.getList(EvidenceLine::read));
  }

  @Override
  public void writeTo(ValueWriter out) {
    out.putList(bins, Bin::writeTo)
        .putList(names, Name::writeTo)
        .putList(lines, EvidenceLine::writeTo);
  }

  /** Whether the name was counted within five minutes of this time. Collectors repeat lines. */
  boolean contains(String prefix, long time) {
    int hash = prefix.hashCode();
    for (var name : names) {
      if (name.hash == hash && Math.abs((long) name.bin - binOf(time)) <= WINDOW_BINS) {
        return true;
      }
    }
    return false;
  }

  /**
   * Counts a name, and returns the window with the most characters that contains it.
   *
   * @param prefix the part of the name before its registered domain
   */
  NameWindow add(String prefix, EvidenceLine line) {
    int number = binOf(line.time());
    if (!lines.isEmpty()) {
      forgetFarFrom(number, binOf(latest()));
    }
    append(names, new Name(prefix.hashCode(), number), MAX_NAMES);
    append(lines, line, MAX_LINES);
    var added = new Bin(1, prefix.length(), line.time(), line.time());
    int found = Collections.binarySearch(bins, added, Comparator.comparingInt(Bin::number));
    int index = found < 0 ? -found - 1 : found;
    if (found < 0) {
      bins.add(index, added);
    } else {
      bins.set(index, bins.get(index).plus(added));
    }
    return fullestWindow(index);
  }

  /** Two lines must agree, so that one line with a wrong time erases nothing. */
  private void forgetFarFrom(long current, long previous) {
    IntPredicate isFar =
        bin -> Math.abs(bin - current) > RETAINED_BINS && Math.abs(bin - previous) > RETAINED_BINS;
    if (bins.removeIf(bin -> isFar.test(bin.number()))) {
      names.removeIf(name -> isFar.test(name.bin));
      lines.removeIf(line -> isFar.test(binOf(line.time())));
    }
  }

  private NameWindow fullestWindow(int index) {
    var fullest = bins.get(index);
    for (int last = index; last < bins.size() && fitInWindow(index, last); last++) {
      var sum = bins.get(last);
      for (int first = last - 1; first >= 0 && fitInWindow(first, last); first--) {
        sum = sum.plus(bins.get(first));
      }
      fullest = sum.characters > fullest.characters ? sum : fullest;
    }
    return new NameWindow(
        fullest.count, fullest.characters, fullest.first, fullest.last, List.copyOf(lines));
  }

  private boolean fitInWindow(int first, int last) {
    return (long) bins.get(last).number() - bins.get(first).number() <= WINDOW_BINS;
  }

  /** Sets the probability of a tunnel, which is the priority in a full store. */
  void setScore(double probability) {
    score = probability;
  }

  @Override
  public double priority() {
    return score;
  }

  @Override
  public long latest() {
    return lines.get(lines.size() - 1).time();
  }

  @Override
  public Duration retention() {
    return Duration.ofNanos(RETAINED_BINS * BIN_MICROS * 1_000);
  }

  private static int binOf(long time) {
    return (int) Math.floorDiv(time, BIN_MICROS);
  }

  private static <T> void append(List<T> list, T item, int maxSize) {
    if (list.size() == maxSize) {
      list.remove(0);
    }
    list.add(item);
  }

  private record Name(int hash, int bin) {

    static Name read(ValueReader in) {
      return new Name(in.getInt(), in.getInt());
    }

    void writeTo(ValueWriter out) {
      out.putInt(hash).putInt(bin);
    }
  }

  private record Bin(int count, long characters, long first, long last) {

    static Bin read(ValueReader in) {
      return new Bin(in.getInt(), in.getLong(), in.getLong(), in.getLong());
    }

    void writeTo(ValueWriter out) {
      out.putInt(count).putLong(characters).putLong(first).putLong(last);
    }

    int number() {
      return binOf(first);
    }

    Bin plus(Bin other) {
      return new Bin(
          count + other.count,
          characters + other.characters,
          Math.min(first, other.first),
          Math.max(last, other.last));
    }
  }
}
