package io.hamstring.dns.detector;

import io.hamstring.dns.detector.DnsQuery.Response;
import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The registered domains that a client asked for in the last five minutes and that do not exist,
 * and how many domains existed in the meantime. The time is that of the log, so the result does not
 * depend on batches.
 */
public final class MissingDomains implements StateValue {

  /** The maximum number of missing domains that are remembered per client. */
  static final int MAX_DOMAINS = 100;

  static final long WINDOW = 300_000_000L;

  private static final List<Response> RESPONSES = List.of(Response.values());

  /** One name proves little, so its log-odds count only up to this value. */
  private static final double MAX_LOG_ODDS = 3;

  /** A server can also fail for names that exist. */
  private static final double WEIGHT_OF_FAILURE = 0.7;

  /** In an outage, names that look chosen do not count, because they probably exist. */
  private static final double MIN_LOG_ODDS_IN_OUTAGE = -1.5;

  /** Possible shares of generated names among the missing domains. */
  private static final double[] SHARES = {0.05, 0.2, 0.5, 0.8, 0.95};

  // Many algorithms generate names of one length, or of two or three. About one in eight chosen
  // names has a given length, and one in three has a length that differs by at most one.
  private static final double FACTOR_OF_SAME_LENGTH = 8;
  private static final double FACTOR_OF_SIMILAR_LENGTH = 2.7;

  private static final int MIN_FOR_LENGTH = 4;

  /** What the choice of a length costs, because some length always fits best. */
  private static final double COST_OF_LENGTH = 3;

  /** The log-odds before any evidence. Few clients are infected. */
  private static final double PRIOR = -4;

  // A client without malware rarely asks for more missing domains than this, in addition to half as
  // many as exist.
  private static final double NORMAL_MISSING = 8;
  private static final double NORMAL_PER_MISSING = 2;
  private static final double LOG_ODDS_PER_SURPLUS = 0.5;

  private static final int MAX_SITES = 200;

  /** The network has an outage if at least one in this many sites cannot be reached. */
  private static final int SITES_PER_FAILURE = 10;

  private final List<Domain> missing;

  /**
   * The sites that the client asked for since the first missing domain, ordered by the time of the
   * last query.
   */
  private final List<Site> sites;

  private long latest;

  public MissingDomains() {
    this(List.of(), List.of(), 0);
  }

  private MissingDomains(List<Domain> missing, List<Site> sites, long latest) {
    this.missing = new ArrayList<>(missing);
    this.sites = new ArrayList<>(sites);
    this.latest = latest;
  }

  static MissingDomains read(ValueReader in) {
    return new MissingDomains(in.getList(Domain::read), in.getList(Site::read), in.getLong());
  }

  @Override
  public void writeTo(ValueWriter out) {
    out.putList(missing, Domain::writeTo).putList(sites, Site::writeTo).putLong(latest);
  }

  MissingDomains copy() {
    return new MissingDomains(missing, sites, latest);
  }

  /**
   * @param hash a hash of its domain
   * @param second the time of the last query, in seconds since 1970
   * @param failed whether the server failed or did not respond
   */
  private record Site(int hash, int second, boolean failed) {

    static Site read(ValueReader in) {
      return new Site(in.getInt(), in.getInt(), in.getByte() != 0);
    }

    void writeTo(ValueWriter out) {
      out.putInt(hash).putInt(second).putByte(failed ? 1 : 0);
    }
  }

  /**
   * @param name the first queried name in the domain
   * @param logOdds the log-odds that the domain is generated, judged by its name alone
   */
  record Domain(
      RegisteredDomain domain,
      String name,
      double logOdds,
      Response response,
      long first,
      long last,
      String uid) {

    private static Domain read(ValueReader in) {
      return new Domain(
          new RegisteredDomain(in.getText(), in.getText()),
          in.getText(),
          in.getDouble(),
          RESPONSES.get(in.getByte()),
          in.getLong(),
          in.getLong(),
          in.getText());
    }

    private void writeTo(ValueWriter out) {
      out.putText(domain.label()).putText(domain.suffix()).putText(name).putDouble(logOdds);
      out.putByte(response.ordinal()).putLong(first).putLong(last).putText(uid);
    }

    private Domain again(DnsQuery query) {
      return new Domain(
          domain,
          name,
          logOdds,
          query.response() == Response.NOT_FOUND ? Response.NOT_FOUND : response,
          Math.min(first, query.time()),
          Math.max(last, query.time()),
          uid);
    }

    private double likelihoodRatio() {
      return Math.exp(weight() * Math.min(MAX_LOG_ODDS, logOdds));
    }

    private boolean counts(boolean outage) {
      return !outage || response == Response.NOT_FOUND || logOdds > MIN_LOG_ODDS_IN_OUTAGE;
    }

    private double weight() {
      return response == Response.NOT_FOUND ? 1 : WEIGHT_OF_FAILURE;
    }
  }

  /**
   * Adds a query and returns the new probability that malware generates the missing names; 0 if the
   * query adds no evidence.
   *
   * @param sites knows real sites; they are normal also when they cannot be reached
   */
  public double add(DnsQuery query, NameScorer names, NameModel sites) {
    boolean exists = query.response() == Response.EXISTS;
    if (exists ? missing.isEmpty() : !query.mayBeMissing()) {
      return 0;
    }
    var domain = RegisteredDomain.of(query.name()).orElse(null);
    if (domain == null) {
      return 0;
    }
    if (exists || sites.isKnownSite(domain)) {
      addSite(domain, query);
      return 0;
    }
    return addMissing(domain, query, names) ? probability() : 0;
  }

  private void addSite(RegisteredDomain domain, DnsQuery query) {
    moveTo(query.time());
    missing.removeIf(each -> each.domain.equals(domain));
    // The hash is stored, and that of a record may differ between Java versions.
    int hash = 31 * domain.label().hashCode() + domain.suffix().hashCode();
    sites.removeIf(site -> site.hash == hash);
    if (sites.size() == MAX_SITES) {
      sites.remove(0);
    }
    int second = (int) (query.time() / 1_000_000);
    sites.add(new Site(hash, second, query.response() == Response.FAILED));
  }

  /** Remembers a domain that does not exist. Returns whether it is a new one. */
  private boolean addMissing(RegisteredDomain domain, DnsQuery query, NameScorer names) {
    moveTo(query.time());
    for (int i = 0; i < missing.size(); i++) {
      if (missing.get(i).domain.equals(domain)) {
        missing.set(i, missing.get(i).again(query));
        return false;
      }
    }
    if (missing.isEmpty()) {
      sites.clear();
    }
    if (missing.size() == MAX_DOMAINS) {
      missing.remove(0);
    }
    missing.add(
        new Domain(
            domain,
            query.name(),
            names.logOdds(domain),
            query.response(),
            query.time(),
            query.time(),
            query.uid()));
    return true;
  }

  /**
   * Forgets what is more than five minutes away from this time. The time goes back if the collector
   * repeats old lines, or if a sensor's clock was ahead.
   */
  private void moveTo(long time) {
    if (time <= latest && time >= latest - WINDOW) {
      return;
    }
    latest = time;
    missing.removeIf(domain -> Math.abs(domain.last - time) > WINDOW);
    sites.removeIf(
        site ->
            site.second < (time - WINDOW) / 1_000_000 || site.second > (time + WINDOW) / 1_000_000);
  }

  /**
   * The probability that malware generates the missing names, from 0 to 1. It combines how the
   * names look with how many they are.
   */
  double probability() {
    double names = evidence(0, Integer.MAX_VALUE, 1);
    if (missing.size() >= MIN_FOR_LENGTH) {
      int length = missing.get(missing.size() - 1).domain.label().length();
      names = Math.max(names, evidence(length, 0, FACTOR_OF_SAME_LENGTH) - COST_OF_LENGTH);
      for (int middle = length - 1; middle <= length + 1; middle++) {
        names = Math.max(names, evidence(middle, 1, FACTOR_OF_SIMILAR_LENGTH) - COST_OF_LENGTH);
      }
    }
    // Without any site, nothing speaks against an outage.
    boolean outage =
        sites.stream().filter(Site::failed).count() * SITES_PER_FAILURE >= sites.size();
    double count =
        missing.stream().filter(each -> each.counts(outage)).mapToDouble(Domain::weight).sum();
    double surplus = count - NORMAL_MISSING - sites.size() / NORMAL_PER_MISSING;
    double logOdds = PRIOR + names + LOG_ODDS_PER_SURPLUS * Math.max(0, surplus);
    return 1 / (1 + Math.exp(-logOdds));
  }

  /**
   * The logarithm of the likelihood ratio if some of the names are generated and have a certain
   * length, for the most likely share of such names.
   *
   * @param factor how much less often chosen names have such a length
   */
  private double evidence(int length, int tolerance, double factor) {
    var ratios = new double[missing.size()];
    for (int i = 0; i < ratios.length; i++) {
      var domain = missing.get(i);
      boolean fits = Math.abs(domain.domain.label().length() - length) <= tolerance;
      ratios[i] = fits ? factor * domain.likelihoodRatio() : 0;
    }
    double highest = 0;
    for (double share : SHARES) {
      double sum = 0;
      for (double ratio : ratios) {
        sum += Math.log(1 - share + share * ratio);
      }
      highest = Math.max(highest, sum);
    }
    return highest;
  }

  /** The missing domains, oldest first. */
  List<Domain> domains() {
    return missing;
  }

  @Override
  public Duration retention() {
    return Duration.ofNanos(WINDOW * 1_000);
  }

  @Override
  public double priority() {
    double evidence = 0;
    for (var domain : missing) {
      evidence += LOG_ODDS_PER_SURPLUS + Math.max(0, Math.min(MAX_LOG_ODDS, domain.logOdds));
    }
    return evidence;
  }

  @Override
  public long latest() {
    return latest;
  }
}
