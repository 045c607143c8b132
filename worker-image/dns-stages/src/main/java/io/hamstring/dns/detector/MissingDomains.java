package io.hamstring.dns.detector;

import static io.hamstring.dns.detector.EvidenceClock.WINDOW;

import io.hamstring.dns.detector.DnsQuery.Response;
import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The registered domains that a client asked for and that do not exist, and the real sites that it
 * asked for in the meantime. Each query counts at its own log time, so neither batches nor the
 * order of the lines change a window.
 */
final class MissingDomains implements StateValue {

  /** The maximum number of missing domains in a window. */
  static final int MAX_DOMAINS = 100;

  private static final int MAX_STORED = 5 * MAX_DOMAINS;

  /** So many names that look generated are kept beyond the allowed lateness. */
  private static final int ALWAYS_KEPT = 8;

  // A client that visits many sites can mistype a few odd names. Malware goes on, also if it is
  // slow.
  private static final int FEW_DOMAINS = 3;
  private static final int MANY_SITES = 10;
  private static final long HISTORY = 4 * WINDOW;

  /** In the order of their first queries. */
  private final List<MissingDomain> missing;

  private final VisitedSites sites;

  /** The names whose lines had NOERROR, but no answer. */
  private final VisitedSites unproven;

  private final EvidenceClock clock;
  private boolean changed;
  private int lateQueries;

  /**
   * The missing domains of five minutes, the newest last.
   *
   * @param end the time of the first query for the newest
   */
  record Window(List<MissingDomain> domains, long end, double probability) {}

  MissingDomains(Duration allowedLateness) {
    this(
        new ArrayList<>(),
        new VisitedSites(),
        new EvidenceClock(EvidenceClock.UNSET, allowedLateness),
        new VisitedSites());
  }

  private MissingDomains(
      List<MissingDomain> missing, VisitedSites sites, EvidenceClock clock, VisitedSites unproven) {
    this.unproven = unproven;
    this.missing = missing;
    this.sites = sites;
    this.clock = clock;
  }

  static MissingDomains read(ValueReader in, Duration allowedLateness) {
    var missing = in.getList(MissingDomain::read);
    if (in.version() == 1) {
      missing.sort(Comparator.comparingLong(MissingDomain::first));
    }
    return new MissingDomains(
        missing,
        VisitedSites.read(in),
        new EvidenceClock(in.getLong(), allowedLateness),
        in.hasMore() ? VisitedSites.read(in) : new VisitedSites());
  }

  @Override
  public int version() {
    return 2;
  }

  @Override
  public void writeTo(ValueWriter out) {
    out.putList(missing, MissingDomain::writeTo);
    sites.writeTo(out);
    out.putLong(clock.newest());
    if (!unproven.isEmpty()) {
      unproven.writeTo(out);
    }
  }

  /**
   * Adds a line with NOERROR and no answer. Some logs have such a line for each query, because its
   * header says NOERROR. So NXDOMAIN for the same name outweighs it, in either order.
   */
  void addUnprovenSite(RegisteredDomain domain, DnsQuery query) {
    long time = query.time();
    for (var each : missing) {
      if (each.response() == Response.NOT_FOUND
          && each.overlaps(time - WINDOW, time + WINDOW)
          && each.name().equalsIgnoreCase(query.name())) {
        clock.add(time);
        return;
      }
    }
    addSite(domain, query);
    if (sites.contains(domain, time, time)) {
      changed |= unproven.addName(query.name(), time);
    }
  }

  /** Takes back the visits that only lines with the name of this response have shown. */
  private void disprove(RegisteredDomain domain, DnsQuery response) {
    for (long time :
        unproven.removeName(response.name(), response.time() - WINDOW, response.time() + WINDOW)) {
      sites.remove(domain, time);
      changed = true;
    }
  }

  /** Adds a query for a real site. It counts as one even if its server failed. */
  void addSite(RegisteredDomain domain, DnsQuery query) {
    long time = query.time();
    boolean isNeeded = false;
    boolean hasOutdated = false;
    for (int i = missing.size() - 1; i >= 0; i--) {
      var each = missing.get(i);
      if (each.overlaps(time - WINDOW, time) && each.domain().equals(domain)) {
        missing.remove(i);
        changed = true;
      } else if (clock.isWithinReach(time, each.first(), each.last())) {
        isNeeded = true;
      } else {
        hasOutdated |= each.last() < time && !looksGenerated(each);
      }
    }
    changed |=
        isNeeded ? sites.add(domain, time, query.response() == Response.FAILED) : hasOutdated;
    clock.add(time);
  }

  /** Adds a query for a domain that does not exist. Returns whether it changes the evidence. */
  boolean addMissing(RegisteredDomain domain, DnsQuery query, NameScorer names) {
    long time = query.time();
    if (query.response() == Response.NOT_FOUND) {
      disprove(domain, query);
    }
    if (sites.contains(domain, time, time + WINDOW)) {
      return false;
    }
    var known =
        missing.stream()
            .filter(each -> each.overlaps(time - WINDOW, time + WINDOW))
            .filter(each -> each.domain().equals(domain))
            .toList();
    double logOdds = known.isEmpty() ? names.logOdds(domain) : known.get(0).logOdds();
    var added = MissingDomain.of(domain, query, logOdds);
    for (var each : known) {
      added = each.plus(added);
    }
    boolean isNew = known.size() != 1 || !known.get(0).equals(added);
    if (isNew) {
      missing.removeAll(known);
      // A full window drops domains, so the collector's repetitions would look new.
      lateQueries += clock.isLate(time) && missing.size() < MAX_DOMAINS ? 1 : 0;
      makeRoom(time);
      missing.add(countUpTo(added.first()), added);
      changed = true;
    }
    clock.add(time);
    return isNew;
  }

  private void makeRoom(long time) {
    if (missing.size() < MAX_DOMAINS) {
      return;
    }
    var before = missing.stream().filter(each -> each.overlaps(time - WINDOW, time)).toList();
    if (before.size() >= MAX_DOMAINS) {
      missing.remove(before.get(0));
    } else if (missing.size() >= MAX_STORED) {
      boolean isInOlderHalf = countUpTo(time) < missing.size() / 2;
      missing.remove(isInOlderHalf ? missing.size() - 1 : 0);
    }
  }

  /**
   * The windows that contain this time and end with the first query for a domain. A sorted log has
   * the same windows.
   */
  List<Window> windowsAt(long time) {
    var windows = new ArrayList<Window>();
    int limit = countUpTo(time + WINDOW);
    for (int newest = countUpTo(time - 1); newest < limit; newest++) {
      windows.add(windowEndingWith(newest));
    }
    return windows;
  }

  private Window windowEndingWith(int newest) {
    long end = missing.get(newest).first();
    var found = new MissingDomain[Math.min(MAX_DOMAINS, newest + 1)];
    int oldest = found.length;
    for (int i = newest; i >= 0 && oldest > 0; i--) {
      if (missing.get(i).last() >= end - WINDOW) {
        found[--oldest] = missing.get(i);
      }
    }
    var domains =
        Arrays.asList(oldest == 0 ? found : Arrays.copyOfRange(found, oldest, found.length));
    long start = Math.max(end - WINDOW, domains.get(0).first());
    boolean mayBeCoincidence =
        domains.size() > 1
            && domains.size() <= FEW_DOMAINS
            && countGenerated(end - HISTORY, end) <= FEW_DOMAINS
            && sites.count(end - WINDOW, end).sites() >= MANY_SITES;
    double probability =
        DgaScore.probability(domains, () -> sites.count(start, end), mayBeCoincidence);
    return new Window(domains, end, probability);
  }

  private long countGenerated(long from, long to) {
    return missing.stream().filter(each -> looksGenerated(each) && each.overlaps(from, to)).count();
  }

  /** The number of domains whose first query is not after this time. */
  private int countUpTo(long time) {
    int count = missing.size();
    while (count > 0 && missing.get(count - 1).first() > time) {
      count--;
    }
    return count;
  }

  /** Returns the hashes of the window's domains that no finding has counted, and marks them. */
  List<Integer> report(Window window) {
    var hashes = new ArrayList<Integer>();
    for (var domain : window.domains()) {
      int index = domain.reported() ? -1 : missing.indexOf(domain);
      if (index >= 0) {
        missing.set(index, domain.asReported());
        hashes.add(Finding.hash(domain.domain().toString()));
      }
    }
    return hashes;
  }

  /** Forgets what no line within the allowed lateness can need. */
  void forgetOutdated() {
    int generated = 0;
    for (int i = missing.size() - 1; i >= 0; i--) {
      var each = missing.get(i);
      boolean isKept = looksGenerated(each) && ++generated <= ALWAYS_KEPT;
      if (!isKept && !clock.needs(each.first(), each.last(), WINDOW)) {
        missing.remove(i);
      }
    }
    sites.forgetOutdated(clock);
    unproven.forgetOutdated(clock);
  }

  private static boolean looksGenerated(MissingDomain domain) {
    return domain.logOdds() > 0;
  }

  /** The missing domains, oldest first. */
  List<MissingDomain> domains() {
    return missing;
  }

  /** Whether the value differs from the stored one. */
  boolean isChanged() {
    return changed;
  }

  /** How many of the added queries were later than allowed. */
  int lateQueries() {
    return lateQueries;
  }

  @Override
  public Duration retention() {
    return clock.retention(WINDOW);
  }

  /** Only the newest window counts, so that old evidence does not displace what can still grow. */
  @Override
  public double priority() {
    long start = clock.newest() - WINDOW;
    return missing.stream()
        .filter(each -> each.last() >= start)
        .mapToDouble(DgaScore::suspicion)
        .sum();
  }

  @Override
  public long latest() {
    return clock.newest();
  }
}
