package io.hamstring.bench.detection;

import io.hamstring.support.Json;
import io.hamstring.traffic.ClientBehavior;
import io.hamstring.traffic.ClientBehavior.DnsQuestion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** Collects the queries of simulated clients. */
final class SimulatedLog {

  static final long START = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();

  private final List<Query> queries = new ArrayList<>();

  /**
   * A query of a client.
   *
   * @param millis since 1970
   */
  record Query(long millis, long uid, String client, DnsQuestion question) {

    /** The line that Zeek writes if its clock is {@code skew} milliseconds ahead. */
    byte[] line(long skew) {
      var line =
          Json.object()
              .put("ts", Instant.ofEpochMilli(millis + skew).toString())
              .put("uid", "C" + Long.toString(uid >>> 1, Character.MAX_RADIX))
              .put("id.orig_h", client)
              .put("query", question.name())
              .put("qtype_name", question.recordType());
      if (!question.responseCode().isEmpty()) {
        line.put("rcode_name", question.responseCode());
      }
      if (!question.answer().isEmpty()) {
        var prefix =
            "TXT".equals(question.recordType())
                ? "TXT " + Math.min(255, question.answer().length()) + ' '
                : "";
        line.putArray("answers").add(prefix + question.answer());
      }
      return Json.bytes(line);
    }
  }

  /** Adds a client that asks at random times. */
  void add(ClientBehavior behavior, String client, Duration length, Random random) {
    double meanGap = 60_000 / behavior.questionsPerMinute();
    double millis = random.nextDouble() * meanGap;
    while (millis < length.toMillis()) {
      var question = behavior.questions().apply(random);
      add(new Query(START + (long) millis, random.nextLong(), client, question));
      millis += meanGap * -Math.log(1 - random.nextDouble());
    }
  }

  void add(Query query) {
    queries.add(query);
  }

  /** The queries in the order of their times. */
  List<Query> sorted() {
    return queries.stream().sorted(Comparator.comparingLong(Query::millis)).toList();
  }
}
