package io.hamstring.cli.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.hamstring.contract.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The audit of a whole run, written to the report file as JSON.
 *
 * @param records input records that the broker acknowledged; on the user's Kafka, all that the run
 *     has consumed
 * @param seconds from the first record sent to the last one processed
 * @param missing acknowledged records that are not on the input topic
 * @param alerts number of incidents; the updates of an alert do not count
 * @param seed of the generated traffic, or null for a file
 * @param killed workers that were killed on request
 * @param detection how well the alerts match the planted clients, or null for a file
 * @param planted the family of names of each planted client, or null for a file
 * @param sink the rows of the monitoring tables, or null without ClickHouse
 */
@JsonPropertyOrder({"records", "seconds", "lost", "doubled", "alerts", "detection"})
public record AuditReport(
    long records,
    double seconds,
    long missing,
    long alerts,
    Long seed,
    List<String> killed,
    DetectionQuality detection,
    Map<String, String> planted,
    List<StageResult> stages,
    @JsonInclude(JsonInclude.Include.NON_NULL) MonitoringRows sink) {

  // The reasons of rejected poison records begin with these texts.
  static final String DEAD_LETTERED = "dead-lettered: ";
  static final String SKIPPED = "skipped: ";
  static final String OTHER_RULES = "other rules";

  private static final int MAX_PRINTED_REASONS = 20;

  /**
   * Compares the monitoring tables with the monitoring topics.
   *
   * @param expected committed records of the monitoring topics, without dead-lettered ones
   * @param rows rows in the tables, including duplicates
   * @param rowsFinal rows in the tables, without duplicates
   */
  public record MonitoringRows(long expected, long rows, long rowsFinal) {}

  /**
   * The audit of one stage.
   *
   * @param in records of its input topics
   * @param out records it wrote to its output topics
   * @param rejected rejected input records, by reason
   * @param dropped input records that a rule filtered out, by rule
   * @param delivered input records whose result was delivered outside Kafka, by rule
   * @param lookBack earlier input records that its outputs repeat on purpose
   * @param lost input records without an output and without a record on the audit topic
   * @param doubled duplicated outputs, and input records that were reported more than once
   * @param unknown sources that are not committed records of its inputs
   * @param untraced outputs without source ids
   * @param examples a few record ids for each kind of error
   * @param deadLetters null if it wrote none
   * @param sort null unless it is a sort
   * @param timers null unless a timer has written an output or is pending
   */
  public record StageResult(
      String name,
      String type,
      long in,
      long out,
      Map<String, Long> rejected,
      Map<String, Long> dropped,
      Map<String, Long> delivered,
      long lookBack,
      long lost,
      long doubled,
      long unknown,
      long untraced,
      List<String> examples,
      @JsonInclude(JsonInclude.Include.NON_NULL) DeadLetters deadLetters,
      @JsonInclude(JsonInclude.Include.NON_NULL) SortResult sort,
      @JsonInclude(JsonInclude.Include.NON_NULL) TimerResult timers) {

    public boolean exactlyOnce() {
      return lost == 0 && doubled == 0 && unknown == 0 && untraced == 0;
    }
  }

  /**
   * The input records that a sort has not written with their own timestamp.
   *
   * @param lateRejected late records that are missing from its output
   * @param lateForwarded late records that it wrote with a later timestamp
   * @param held records that are still in its buffer
   */
  public record SortResult(long lateRejected, long lateForwarded, long held) {

    long late() {
      return lateRejected + lateForwarded;
    }
  }

  /**
   * The timers of one stage.
   *
   * @param outputs the distinct records that its timers wrote
   * @param pending timers that have not fired
   * @param next descriptions of the first five pending timers
   */
  public record TimerResult(long outputs, long pending, List<String> next) {}

  /**
   * The dead letters of one stage.
   *
   * @param reasons how many have each of the most frequent messages, the most frequent first
   */
  public record DeadLetters(String topic, Map<String, Long> reasons) {}

  /**
   * Precision and recall of the alerts, counted by client.
   *
   * @param precision share of planted clients among those that alerts name; 1 without alerts
   * @param recall share of the planted clients that alerts name; 1 without planted clients
   * @param missed planted clients without an alert, each with its family of names
   * @param falseAlarms clients with an alert that are not planted
   */
  public record DetectionQuality(
      double precision, double recall, List<String> missed, List<String> falseAlarms) {

    public static DetectionQuality of(Map<String, String> planted, Set<String> alerted) {
      var missed =
          planted.entrySet().stream()
              .filter(client -> !alerted.contains(client.getKey()))
              .map(client -> client.getKey() + " (" + client.getValue() + ")")
              .sorted()
              .toList();
      var falseAlarms =
          alerted.stream().filter(client -> !planted.containsKey(client)).sorted().toList();
      return new DetectionQuality(
          share(alerted.size() - falseAlarms.size(), alerted.size()),
          share(planted.size() - missed.size(), planted.size()),
          missed,
          falseAlarms);
    }

    private static double share(int part, int whole) {
      return whole == 0 ? 1 : Math.round(10_000.0 * part / whole) / 10_000.0;
    }
  }

  /** Records lost in a stage or before the input topic. */
  @JsonProperty
  public long lost() {
    return missing + stages.stream().mapToLong(StageResult::lost).sum();
  }

  @JsonProperty
  public long doubled() {
    return stages.stream().mapToLong(StageResult::doubled).sum();
  }

  @JsonProperty
  public boolean exactlyOnce() {
    return missing == 0
        && stages.stream().allMatch(StageResult::exactlyOnce)
        && (sink == null || sink.expected() == sink.rowsFinal());
  }

  /** Why the audit fails the run; empty if it passes. */
  public Optional<String> failure() {
    return exactlyOnce()
        ? Optional.empty()
        : Optional.of(
            "the audit did not find each record exactly once; see its result for details");
  }

  /** Writes the report as JSON. */
  public void writeTo(Path file) throws IOException {
    var folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValue(file.toFile(), this);
  }

  /** Returns the details, followed by the summary. */
  public List<String> lines() {
    return Stream.concat(details().stream(), Stream.of(summary())).toList();
  }

  /** Returns a table with a row for each stage, followed by reasons and examples. */
  public List<String> details() {
    var lines = new ArrayList<String>();
    int width = stages.stream().mapToInt(s -> s.name().length()).max().orElse(0);
    var row = "%-" + Math.max(width, "stage".length()) + "s  %-10s %9s %9s %9s %9s %7s %7s";
    lines.add(
        String.format(row, "stage", "type", "in", "out", "rejected", "dropped", "lost", "doubled"));
    for (var stage : stages) {
      lines.add(
          String.format(
              row,
              stage.name(),
              stage.type(),
              stage.in(),
              stage.out(),
              sum(stage.rejected()),
              sum(stage.dropped()),
              stage.lost(),
              stage.doubled()));
    }
    for (var stage : stages) {
      if (stage.type().equals("collector") && stage.out() > 0) {
        lines.add(
            "  %s groups the lines into batches: each of its %d outputs is one batch"
                .formatted(stage.name(), stage.out()));
      }
      reasons(lines, stage.name() + " rejected", stage.rejected());
      if (stage.deadLetters() != null) {
        var letters = stage.deadLetters();
        reasons(lines, "  in topic " + letters.topic(), letters.reasons());
      }
      reasons(lines, stage.name() + " dropped", stage.dropped());
      reasons(lines, stage.name() + " delivered", stage.delivered());
      if (stage.sort() != null) {
        lateAndHeld(lines, stage.name(), stage.sort());
      }
      if (stage.timers() != null && stage.timers().pending() > 0) {
        lines.add(
            "  %s pending timers: %d (not due when the run ended)"
                .formatted(stage.name(), stage.timers().pending()));
        stage.timers().next().forEach(timer -> lines.add("    " + timer));
      }
      faults(lines, stage);
    }
    if (missing != 0) {
      lines.add(missing + " records that the broker acknowledged are not on the input topic");
    }
    killed.forEach(worker -> lines.add("killed: " + worker));
    if (detection != null) {
      lines.add(
          String.format(
              Locale.ROOT,
              "detection: precision=%.3f recall=%.3f",
              detection.precision(),
              detection.recall()));
      detection.missed().forEach(client -> lines.add("  not found: " + client));
      detection.falseAlarms().forEach(client -> lines.add("  false positive: " + client));
    }
    if (sink != null) {
      lines.add(
          "monitoring rows: expected=%d rows=%d rowsFinal=%d"
              .formatted(sink.expected(), sink.rows(), sink.rowsFinal()));
    }
    // Reasons and clients come from records.
    return lines.stream().map(PrintableText::of).toList();
  }

  /** Returns the result in one line, with any dead letters, late or held records, and timers. */
  public String summary() {
    boolean hasDetector = alerts > 0 || stages.stream().anyMatch(s -> s.type().equals("detector"));
    return String.format(
        Locale.ROOT,
        "%d records in %.1f s%s: %s%s%s%s%s%s",
        records,
        seconds,
        hasDetector ? ", " + alerts + " alerts" : "",
        lost() + doubled() == 0
            ? "no record is lost or duplicated"
            : lost() + " lost, " + doubled() + " duplicated",
        poisonRecords(DEAD_LETTERED, "went to a dead-letter topic"),
        poisonRecords(SKIPPED, "failed and got skipped"),
        sortedRecords(SortResult::late, "arrived late"),
        sortedRecords(SortResult::held, "still held by a sort"),
        pendingTimers());
  }

  private String pendingTimers() {
    long count =
        stages.stream()
            .map(StageResult::timers)
            .filter(Objects::nonNull)
            .mapToLong(TimerResult::pending)
            .sum();
    return count == 0 ? "" : "; " + count + (count == 1 ? " timer" : " timers") + " still pending";
  }

  private String sortedRecords(ToLongFunction<SortResult> records, String outcome) {
    long count =
        stages.stream().map(StageResult::sort).filter(Objects::nonNull).mapToLong(records).sum();
    return count == 0 ? "" : "; " + count + " " + outcome;
  }

  private String poisonRecords(String reason, String outcome) {
    long count =
        stages.stream()
            .flatMap(stage -> stage.rejected().entrySet().stream())
            .filter(each -> each.getKey().startsWith(reason))
            .mapToLong(Map.Entry::getValue)
            .sum();
    return count == 0 ? "" : "; " + count + " " + outcome;
  }

  private static long sum(Map<String, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Lists the most frequent reasons in the order of {@code counts}, and adds up the others. */
  private static void reasons(List<String> lines, String what, Map<String, Long> counts) {
    var frequent =
        counts.keySet().stream()
            .filter(reason -> !reason.endsWith(OTHER_RULES))
            .sorted(Comparator.comparing(counts::get).reversed())
            .limit(MAX_PRINTED_REASONS)
            .toList();
    var printed = new LinkedHashMap<String, Long>(counts);
    printed.keySet().retainAll(frequent);
    if (printed.size() < counts.size()) {
      printed.put(OTHER_RULES, sum(counts) - sum(printed));
    }
    printed.forEach((reason, count) -> lines.add("  " + what + ": " + count + " (" + reason + ")"));
  }

  private static void lateAndHeld(List<String> lines, String stage, SortResult sort) {
    if (sort.late() > 0) {
      lines.add(
          ("  %s late: %d (%s); order the input by time, or increase config.lateness")
              .formatted(
                  stage,
                  sort.late(),
                  sort.lateRejected() > 0
                      ? "missing from the results"
                      : "forwarded with a later timestamp"));
    }
    if (sort.held() > 0) {
      lines.add("  %s held: %d (written when their time has come)".formatted(stage, sort.held()));
    }
  }

  private static void faults(List<String> lines, StageResult stage) {
    if (stage.unknown() > 0) {
      lines.add(
          "  %s wrote outputs for %d sources that are not committed records of its inputs"
              .formatted(stage.name(), stage.unknown()));
    }
    if (stage.untraced() > 0) {
      lines.add(
          "  %s wrote %d records without source ids; is spec.audit.recordIds enabled?"
              .formatted(stage.name(), stage.untraced()));
    }
    stage.examples().forEach(example -> lines.add("  " + stage.name() + " " + example));
  }
}
