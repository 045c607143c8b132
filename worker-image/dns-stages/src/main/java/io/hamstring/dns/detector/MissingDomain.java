package io.hamstring.dns.detector;

import io.hamstring.dns.detector.DnsQuery.Response;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import java.util.List;

/**
 * A registered domain that a client failed to resolve. One instance covers a series of queries from
 * {@code first} to {@code last}, with at most five minutes between consecutive queries.
 *
 * @param name the first queried name in the domain
 * @param logOdds the log-odds that the domain is generated, judged by its name alone
 * @param reported whether a finding has already counted this domain
 */
record MissingDomain(
    RegisteredDomain domain,
    String name,
    double logOdds,
    Response response,
    long first,
    long last,
    String uid,
    boolean reported) {

  private static final List<Response> RESPONSES = List.of(Response.values());

  static MissingDomain of(RegisteredDomain domain, DnsQuery query, double logOdds) {
    return new MissingDomain(
        domain,
        query.name(),
        logOdds,
        query.response(),
        query.time(),
        query.time(),
        query.uid(),
        false);
  }

  static MissingDomain read(ValueReader in) {
    return new MissingDomain(
        new RegisteredDomain(in.getText(), in.getText()),
        in.getText(),
        in.getDouble(),
        RESPONSES.get(in.getByte()),
        in.getLong(),
        in.getLong(),
        in.getText(),
        in.version() > 1 && in.getFlag());
  }

  void writeTo(ValueWriter out) {
    out.putText(domain.label()).putText(domain.suffix()).putText(name).putDouble(logOdds);
    out.putByte(response.ordinal()).putLong(first).putLong(last).putText(uid).putFlag(reported);
  }

  boolean overlaps(long from, long to) {
    return first <= to && last >= from;
  }

  /** Joins the queries for the same domain. The result does not depend on their order. */
  MissingDomain plus(MissingDomain other) {
    var earlier = first <= other.first ? this : other;
    return new MissingDomain(
        domain,
        earlier.name,
        logOdds,
        response == Response.NOT_FOUND ? response : other.response,
        earlier.first,
        Math.max(last, other.last),
        earlier.uid,
        reported || other.reported);
  }

  MissingDomain asReported() {
    return new MissingDomain(domain, name, logOdds, response, first, last, uid, true);
  }
}
