package io.hamstring.dns.detector;

import static io.hamstring.dns.detector.EvidenceClock.WINDOW;

import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * The suspicious queries of a client below one domain. Each query is counted at its own log
 * timestamp, so windows do not depend on batch boundaries or line order.
 */
final class EncodedNames implements StateValue {

  static final int MAX_QUERIES = 1_000;

  /**
   * The window in which polling queries are counted. These are queries whose answer can carry data,
   * so a tunnel can use them to fetch data. All queries are also counted over five minutes, but an
   * idle tunnel polls too rarely for that.
   */
  private static final long POLL_WINDOW = TimeUnit.MINUTES.toMicros(30);

  /** The maximum time between a query and its response. DNS clients do not wait longer. */
  private static final long MAX_RESPONSE_TIME = TimeUnit.SECONDS.toMicros(10);

  /** The weight of each distinct polled name within {@link #POLL_WINDOW}. */
  private static final int WEIGHT_OF_POLL = 20;

  /** The minimum weight of a name that was queried before and now has a different answer. */
  private static final int WEIGHT_OF_NEW_ANSWER = 8;

  /**
   * The number of newest queries that {@link #forgetOutdated} always keeps, however old they are.
   */
  private static final int ALWAYS_KEPT = 64;

  /** The number of log lines that are kept for findings. HAMSTRING uses the same number. */
  private static final int MAX_LINES = 10;

  /** The counted queries, sorted by log time. */
  private final List<WeighedQuery> queries;

  /** The log lines of the most recently counted queries, in order of arrival. */
  private final List<EvidenceLine> lines;

  private final EvidenceClock clock;
  private double score;
  private int lateQueries;

  EncodedNames(Duration allowedLateness) {
    this(
        new ArrayList<>(),
        new ArrayList<>(),
        new EvidenceClock(EvidenceClock.UNSET, allowedLateness));
  }

  private EncodedNames(List<WeighedQuery> queries, List<EvidenceLine> lines, EvidenceClock clock) {
    this.queries = queries;
    this.lines = lines;
    this.clock = clock;
  }

  static EncodedNames read(ValueReader in, Duration allowedLateness) {
    boolean isBinned = in.version() == 1;
    var queries = isBinned ? BinnedNames.read(in) : in.getList(WeighedQuery::read);
    var lines = in.getList(EvidenceLine::read);
    long newest = isBinned ? lines.getLast().time() : in.getLong();
    return new EncodedNames(queries, lines, new EvidenceClock(newest, allowedLateness));
  }

  @Override
  public int version() {
    return 2;
  }

  @Override
  public void writeTo(ValueWriter out) {
    out.putList(queries, WeighedQuery::writeTo)
        .putList(lines, EvidenceLine::writeTo)
        .putLong(clock.newest());
  }

  /**
   * Counts a query. Of all time windows that contain the query, returns the one with the highest
   * total weight. Returns empty for a duplicate: a query that transports the same data as one
   * counted within five minutes. Duplicates are common because collectors repeat log lines.
   */
  Optional<NameWindow> add(QueriedName name, QueryWeight weight, EvidenceLine line) {
    long time = line.time();
    int nameHash = Finding.hash(name.text());
    int content = Finding.hash(weight.content());
    int contentOfVersion1 = name.data().hashCode();
    boolean isKnownName = false;
    for (var known :
        queries.subList(countBefore(time - POLL_WINDOW), countBefore(time + POLL_WINDOW))) {
      // A query and its response can be separate log lines, of which only one has the DNS record
      // type. To count them once, a line that is not a polling query also matches by name alone.
      boolean isSame =
          known.content == content
              || known.content == contentOfVersion1
              || known.name == nameHash && !weight.polls();
      if (isSame && Math.abs(known.time - time) <= WINDOW) {
        clock.add(time);
        return Optional.empty();
      }
      isKnownName |= known.name == nameHash;
    }
    boolean isNewAnswer = isKnownName && weight.polls();
    insert(
        new WeighedQuery(
            time,
            nameHash,
            content,
            name.data().length(),
            isNewAnswer ? Math.max(WEIGHT_OF_NEW_ANSWER, name.data().length()) : weight.weight(),
            weight.polls() && !isKnownName));
    if (lines.size() == MAX_LINES) {
      lines.removeFirst();
    }
    lines.add(line);
    return Optional.of(heaviestWindow(time, weight.polls()));
  }

  /**
   * Lowers the weight of an earlier query to {@code weight}. The query was weighed by its record
   * type, but {@code response} shows that it fetched no data. The query stays in the list, so that
   * it is not counted again if its line is repeated.
   *
   * @return whether a query was changed
   */
  boolean lighten(QueriedName name, DnsQuery response, int weight) {
    int nameHash = Finding.hash(name.text());
    int content = Finding.hash(response.name());
    int end = countBefore(response.time() + 1);
    boolean isChanged = false;
    for (int i = countBefore(response.time() - MAX_RESPONSE_TIME); i < end; i++) {
      var query = queries.get(i);
      if (query.name == nameHash && query.content == content && query.weight > weight) {
        var lighter = new WeighedQuery(query.time, nameHash, content, query.length, weight, false);
        lighter.reported = query.reported;
        queries.set(i, lighter);
        isChanged = true;
      }
    }
    return isChanged;
  }

  private void insert(WeighedQuery query) {
    if (queries.size() == MAX_QUERIES) {
      // Drop a query to make room. Late queries are not counted while the list is full, because the
      // collector can repeat the line of a dropped query, which would then look new and late.
      boolean isInOlderHalf = countBefore(query.time) < MAX_QUERIES / 2;
      queries.remove(isInOlderHalf ? MAX_QUERIES - 1 : 0);
    } else if (clock.isLate(query.time)) {
      lateQueries++;
    }
    clock.add(query.time);
    queries.add(countBefore(query.time + 1), query);
  }

  private NameWindow heaviestWindow(long time, boolean polls) {
    var recent = heaviest(time, WINDOW, query -> query.weight);
    var slow =
        polls ? heaviest(time, POLL_WINDOW, query -> query.polls ? WEIGHT_OF_POLL : 0) : recent;
    var span = slow.weight > recent.weight ? slow : recent;
    return new NameWindow(
        span.weight, new ArrayList<>(queries.subList(span.start, span.end)), List.copyOf(lines));
  }

  /** The queries from the index {@code start} to before {@code end}. */
  private record Span(long weight, int start, int end) {}

  private Span heaviest(long time, long length, ToIntFunction<WeighedQuery> weight) {
    var heaviest = new Span(-1, 0, 0);
    int start = countBefore(time - length);
    int limit = countBefore(time + length + 1);
    long sum = 0;
    for (int last = start; last < limit; last++) {
      var query = queries.get(last);
      sum += weight.applyAsInt(query);
      while (queries.get(start).time < query.time - length) {
        sum -= weight.applyAsInt(queries.get(start++));
      }
      if (query.time >= time && sum > heaviest.weight) {
        heaviest = new Span(sum, start, last + 1);
      }
    }
    return heaviest;
  }

  private int countBefore(long time) {
    int low = 0;
    int high = queries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (queries.get(middle).time < time) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * Drops the queries that can no longer share a window with a line that arrives within the allowed
   * lateness.
   */
  void forgetOutdated() {
    queries
        .subList(0, Math.max(0, queries.size() - ALWAYS_KEPT))
        .removeIf(
            query -> !clock.needs(query.time, query.time, query.polls ? POLL_WINDOW : WINDOW));
  }

  /** Drops the stored log lines, which take most of the space and are needed only for findings. */
  void forgetLines() {
    lines.clear();
  }

  /** The number of added queries that exceeded the allowed lateness. */
  int lateQueries() {
    return lateQueries;
  }

  /**
   * Sets the probability of a tunnel, which is the eviction priority. Among the older half of its
   * values, a full store evicts those with a lower priority first.
   */
  void setScore(double probability) {
    score = probability;
  }

  @Override
  public double priority() {
    return score;
  }

  @Override
  public long latest() {
    return clock.newest();
  }

  @Override
  public Duration retention() {
    return clock.retention(queries.stream().anyMatch(query -> query.polls) ? POLL_WINDOW : WINDOW);
  }
}
