package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Joins each reply line of a dnsmasq log with its query line. A reply alone does not show what the
 * client asked: it has no record type, and its name can be the target of an alias. Not thread-safe.
 */
public final class DnsmasqExchanges {

  /**
   * The maximum number of lines between a query and its reply. It equals the default number of
   * lines that a collector rereads after a restart (its look-back).
   */
  private static final int MAX_DISTANCE = 2_000;

  private static final LogLine WITHOUT_QUERY =
      LogLine.invalid("value: reply of dnsmasq without its query before it");
  private static final LogLine WITHOUT_ORIGINAL =
      LogLine.invalid("value: duplicate reply of dnsmasq without its original");
  private static final LogLine ALIAS = LogLine.ignored("alias in a reply of dnsmasq");

  /** Recent queries, by exchange ID. */
  private final SequencedMap<String, Seen<Question>> questions = new LinkedHashMap<>();

  /** Results that came before their query, by the ID of the exchange. */
  private final SequencedMap<String, Seen<String>> earlyResults = new LinkedHashMap<>();

  private final SequencedMap<Question, Seen<String>> latestResults = new LinkedHashMap<>();

  /**
   * The role of a line in an exchange, which is a query and its reply.
   *
   * @param id the same in all lines of the exchange
   * @param result what a reply says, such as {@code NXDOMAIN} or a text; null for the query
   */
  public record Part(String id, String result) {}

  private record Question(String name, String type) {

    Question inLowerCase() {
      return new Question(name.toLowerCase(Locale.ROOT), type);
    }
  }

  private record Seen<T>(long position, T value) {}

  /** Returns an independent copy. */
  public DnsmasqExchanges copy() {
    var copy = new DnsmasqExchanges();
    copy.questions.putAll(questions);
    copy.earlyResults.putAll(earlyResults);
    copy.latestResults.putAll(latestResults);
    return copy;
  }

  /**
   * Completes a line with the information from earlier lines of the same query and reply. Call it
   * for each line in order. Lines that are not from dnsmasq are returned unchanged.
   *
   * @param position the line's Kafka offset or line number
   */
  public LogLine complete(LogLine line, long position) {
    var part = line.part();
    if (part == null) {
      return line;
    }
    forgetBefore(position - MAX_DISTANCE, questions);
    forgetBefore(position - MAX_DISTANCE, earlyResults);
    forgetBefore(position - MAX_DISTANCE, latestResults);
    if (part.result() == null) {
      return query(line, position);
    }
    var question = questions.get(part.id());
    if (DnsmasqLog.ALIAS.equals(part.result())
        && (question == null || !"CNAME".equals(question.value().type()))) {
      // Ignore the alias, because the last line of the reply contains the result.
      return ALIAS;
    }
    if (question == null) {
      earlyResults.putLast(part.id(), new Seen<>(position, part.result()));
      return WITHOUT_QUERY;
    }
    return answered(line.fields(), question.value(), part.result(), position);
  }

  private LogLine query(LogLine line, long position) {
    var fields = line.fields();
    var question = new Question(DnsFields.name(fields), DnsFields.recordType(fields));
    questions.putLast(line.part().id(), new Seen<>(position, question));
    var early = earlyResults.remove(line.part().id());
    return early == null || DnsmasqLog.DUPLICATE.equals(early.value())
        ? line
        : answered(fields, question, early.value(), position);
  }

  private LogLine answered(ObjectNode fields, Question question, String logged, long position) {
    var result = logged;
    if (DnsmasqLog.DUPLICATE.equals(logged)) {
      var original = latestResults.get(question.inLowerCase());
      if (original == null) {
        return WITHOUT_ORIGINAL;
      }
      result = original.value();
    } else {
      latestResults.putLast(question.inLowerCase(), new Seen<>(position, result));
    }
    fields
        .put(DnsFields.NAME, question.name())
        .put(DnsFields.RECORD_TYPE, question.type())
        .put(DnsFields.RESPONSE_CODE, DnsmasqLog.responseCode(result));
    if ("TXT".equals(question.type()) && DnsmasqLog.isData(result)) {
      fields.putArray(DnsFields.ANSWERS).add(result);
    }
    return LogLine.of(fields);
  }

  private static <K, T> void forgetBefore(long position, Map<K, Seen<T>> lines) {
    var oldest = lines.values().iterator();
    while (oldest.hasNext() && oldest.next().position() < position) {
      oldest.remove();
    }
  }
}
