package io.hamstring.dns.detector;

import io.hamstring.dns.detector.DnsQuery.Response;
import java.util.List;
import java.util.function.Supplier;

/**
 * The probability that malware generates the missing domains of five minutes. It combines how the
 * names look with how many they are.
 */
final class DgaScore {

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

  /** The network has an outage if at least one in this many sites cannot be reached. */
  private static final int SITES_PER_FAILURE = 10;

  /** The log-odds that two or three odd names lose if they can be a coincidence. */
  private static final double COST_OF_COINCIDENCE = 2;

  /** From these log-odds on, the probability as a double is exactly 1. */
  private static final double CERTAIN = 38;

  private final double[] ratios;
  private final int[] lengths;

  private DgaScore(List<MissingDomain> missing) {
    this.ratios = new double[missing.size()];
    this.lengths = new int[missing.size()];
    for (int i = 0; i < ratios.length; i++) {
      var each = missing.get(i);
      ratios[i] = StrictMath.exp(weight(each) * Math.min(MAX_LOG_ODDS, each.logOdds()));
      lengths[i] = each.domain().label().length();
    }
  }

  /**
   * Returns a probability from 0 to 1.
   *
   * @param missing from 1 to {@value MissingDomains#MAX_DOMAINS} domains, the newest last
   * @param sites counts the real sites that the client asked for in the meantime
   * @param mayBeCoincidence whether the client browses so much that it meets a few odd names
   */
  static double probability(
      List<MissingDomain> missing, Supplier<VisitedSites.Count> sites, boolean mayBeCoincidence) {
    double surplus = missing.size() > NORMAL_MISSING ? surplus(missing, sites.get()) : 0;
    double ofNumber = LOG_ODDS_PER_SURPLUS * Math.max(0, surplus);
    if (PRIOR + ofNumber - COST_OF_COINCIDENCE >= CERTAIN) {
      // The names take long to weigh, and never lower the result.
      return 1;
    }
    double logOdds = PRIOR + new DgaScore(missing).ofNames() + ofNumber;
    logOdds -= mayBeCoincidence ? COST_OF_COINCIDENCE : 0;
    return 1 / (1 + StrictMath.exp(-logOdds));
  }

  /** A rough measure of what one domain adds to the log-odds. */
  static double suspicion(MissingDomain domain) {
    return LOG_ODDS_PER_SURPLUS + Math.max(0, Math.min(MAX_LOG_ODDS, domain.logOdds()));
  }

  private static double surplus(List<MissingDomain> missing, VisitedSites.Count visited) {
    // Without any site, nothing speaks against an outage.
    boolean outage = visited.failed() * SITES_PER_FAILURE >= visited.sites();
    double count = 0;
    for (var each : missing) {
      if (!outage
          || each.response() == Response.NOT_FOUND
          || each.logOdds() > MIN_LOG_ODDS_IN_OUTAGE) {
        count += weight(each);
      }
    }
    return count - NORMAL_MISSING - visited.sites() / NORMAL_PER_MISSING;
  }

  private double ofNames() {
    double names = evidence(0, Integer.MAX_VALUE, 1);
    if (lengths.length >= MIN_FOR_LENGTH) {
      int length = lengths[lengths.length - 1];
      names = Math.max(names, evidence(length, 0, FACTOR_OF_SAME_LENGTH) - COST_OF_LENGTH);
      for (int middle = length - 1; middle <= length + 1; middle++) {
        names = Math.max(names, evidence(middle, 1, FACTOR_OF_SIMILAR_LENGTH) - COST_OF_LENGTH);
      }
    }
    return names;
  }

  /**
   * The logarithm of the likelihood ratio if some of the names are generated and have a certain
   * length, for the most likely share of such names.
   *
   * @param factor how much less often chosen names have such a length
   */
  private double evidence(int length, int tolerance, double factor) {
    double highest = 1;
    for (double share : SHARES) {
      // A hundred factors from 0.05 to 160 stay within the range of a double.
      double product = 1;
      for (int i = 0; i < ratios.length; i++) {
        double ratio = Math.abs(lengths[i] - length) <= tolerance ? factor * ratios[i] : 0;
        product *= 1 - share + share * ratio;
      }
      highest = Math.max(highest, product);
    }
    return StrictMath.log(highest);
  }

  private static double weight(MissingDomain domain) {
    return domain.response() == Response.NOT_FOUND ? 1 : WEIGHT_OF_FAILURE;
  }
}
