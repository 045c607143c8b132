package io.hamstring.cli.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.dns.format.DnsFields;
import io.hamstring.dns.format.LogLine;
import io.hamstring.dns.format.UnknownValue;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the accepted lines of a log that the detectors cannot fully evaluate. Not thread-safe. */
final class DetectionGaps {

  private static final int NOTICEABLE_PERCENT = 1;

  /**
   * The minimum number of lines for the notes that a log has no failed queries, no response code
   * field or no record type field. A shorter log may lack them by chance.
   */
  private static final int MIN_LINES = 10;

  private final Map<String, Unknown> unknownByField = new TreeMap<>();
  private final Map<LogSource, Set<Outcome>> outcomesBySource = new EnumMap<>(LogSource.class);
  private long lines;
  private long withoutCode;
  private long withoutType;
  private long unprinted;
  private String firstUnprintedClient;

  private record Unknown(long count, long firstLine, UnknownValue first) {}

  private enum Outcome {
    NOT_LOGGED,
    SUCCESS,
    OTHER;

    static Outcome of(String code) {
      if (DnsFields.NOT_LOGGED.equals(code)) {
        return NOT_LOGGED;
      }
      return "NOERROR".equals(code) ? SUCCESS : OTHER;
    }
  }

  /** Whether {@code part} is a large enough share of {@code lines} to be reported. */
  static boolean isNoticeable(long part, long lines) {
    return part > 0 && 100 * part >= NOTICEABLE_PERCENT * lines;
  }

  void add(long number, LogSource source, JsonNode line) {
    lines++;
    var code = DnsFields.responseCode(line);
    outcomesBySource
        .computeIfAbsent(source, _ -> EnumSet.noneOf(Outcome.class))
        .add(Outcome.of(code));
    withoutCode += code.isEmpty() && !line.hasNonNull(DnsFields.RESPONSE_CODE) ? 1 : 0;
    withoutType += line.hasNonNull(DnsFields.RECORD_TYPE) ? 0 : 1;
    var unknown = UnknownValue.in(line);
    if (unknown.filter(UnknownValue::isUnprintedName).isPresent()) {
      if (DnsFields.NOT_LOGGED.equals(code) && unprinted++ == 0) {
        firstUnprintedClient = line.path(LogLine.SRC_IP).asText();
      }
      return;
    }
    unknown.ifPresent(
        value ->
            unknownByField.merge(
                value.field(),
                new Unknown(1, number, value),
                (known, _) -> new Unknown(known.count + 1, known.firstLine, known.first)));
  }

  /** Notes on what cannot be detected in this log, each with a remedy. */
  List<String> notes() {
    var notes = new ArrayList<String>();
    for (var unknown : unknownByField.values()) {
      if (isNoticeable(unknown.count, lines)) {
        notes.add(
            ("%d of %d checked lines cannot be evaluated, such as line %d with the %s \"%s\";"
                    + " convert these values to a standard notation")
                .formatted(
                    unknown.count,
                    lines,
                    unknown.firstLine,
                    unknown.first.field(),
                    unknown.first.value()));
      }
    }
    if (unprinted > 0) {
      notes.add(
          ("dnsmasq did not log the names of %d queries, the first from client %s; tunnels such"
                  + " as iodine use these names and cannot be detected without them; check that"
                  + " client, or capture its queries with Zeek")
              .formatted(unprinted, firstUnprintedClient));
    }
    outcomesBySource.forEach(
        (source, outcomes) -> {
          if (outcomes.equals(Set.of(Outcome.NOT_LOGGED))) {
            notes.add(source.noteOnMissingResponses());
          } else if (source == LogSource.WINDOWS
              && lines >= MIN_LINES
              && !outcomes.contains(Outcome.OTHER)) {
            notes.add(
                "the Windows log contains no failed queries, so only tunnels can be detected,"
                    + " not generated domain names; also export event 258");
          }
        });
    if (lines >= MIN_LINES && withoutCode == lines) {
      notes.add(
          "no line has a response code, so each query counts as unanswered, which can cause false"
              + " alerts; add status_code, or check config.fields.responseCode");
    }
    if (lines >= MIN_LINES && withoutType == lines) {
      notes.add(
          "no line has a record type, so tunnels with short names cannot be detected; add"
              + " record_type, or check config.fields.recordType");
    }
    return notes;
  }
}
