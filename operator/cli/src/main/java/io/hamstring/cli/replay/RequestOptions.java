package io.hamstring.cli.replay;

import io.hamstring.contract.records.TimerId;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.spec.ReplayRequest.Action;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that become the fields of a request. */
final class RequestOptions {

  private static final String ACTIONS =
      "deadLetters, skip, skipTimer, fromBeginning, fromTime, fromOffsets, keepState, discardState or fromDatabase";
  private static final DateTimeFormatter TIME_IN_ID =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--action",
      required = true,
      paramLabel = "ACTION",
      description = "One of the actions listed below.")
  private String actionName;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "Timestamp for fromTime, such as 2026-03-01T00:00:00Z.")
  private String time;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description =
          "Input topic for skip, skipTimer and fromOffsets. Repeat --topic, --partition and"
              + " --offset or --timer for each partition.")
  private List<String> topics = new ArrayList<>();

  @Option(names = "--partition", paramLabel = "N", description = "Partition of the input topic.")
  private List<Integer> partitions = new ArrayList<>();

  @Option(
      names = "--offset",
      paramLabel = "N",
      description = "Offset of the record to skip, or of the next record to process.")
  private List<Long> offsets = new ArrayList<>();

  @Option(
      names = "--timer",
      paramLabel = "ID",
      description = "ID of the timer to skip, as shown by hamstring status.")
  private List<String> timerIds = new ArrayList<>();

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "Request ID. Each ID runs only once. Default: a generated ID.")
  private String id;

  boolean hasId() {
    return id != null;
  }

  /**
   * Builds the replay request from the options. Validates everything that can be checked without
   * reading the pipeline.
   */
  ReplayRequest request(String stage) {
    var action = Action.ofId(actionName).orElseThrow(() -> invalid("--action must be " + ACTIONS));
    if (id != null && !id.matches("[A-Za-z0-9._-]{1,63}")) {
      throw invalid("--id must consist of 1 to 63 letters, digits, '.', '_' or '-'");
    }
    return new ReplayRequest(
        stage,
        id == null ? newId(action.id()) : id,
        action,
        time(action),
        action == Action.SKIP_TIMER ? List.of() : positions(action),
        timers(action),
        false);
  }

  /**
   * Returns a copy of the request that is marked as a dry run. The copy gets a new ID, so that it
   * cannot be confused with an earlier dry run in the status.
   */
  static ReplayRequest dryRunOf(ReplayRequest request) {
    return new ReplayRequest(
        request.stage(),
        newId("dryRun"),
        request.action(),
        request.time(),
        request.offsets(),
        request.timers(),
        true);
  }

  private static String newId(String prefix) {
    return String.join(
        "-",
        prefix,
        TIME_IN_ID.format(Instant.now()),
        UUID.randomUUID().toString().substring(0, 6));
  }

  private Instant time(Action action) {
    if (action != Action.FROM_TIME) {
      if (time != null) {
        throw invalid("--time is only valid with the fromTime action");
      }
      return null;
    }
    try {
      return OffsetDateTime.parse(Objects.requireNonNullElse(time, "")).toInstant();
    } catch (DateTimeParseException unreadable) {
      throw invalid("fromTime requires --time with a time zone, such as 2026-03-01T00:00:00Z");
    }
  }

  private List<ReplayRequest.Position> positions(Action action) {
    if (action != Action.SKIP && action != Action.FROM_OFFSETS) {
      if (topics.size() + partitions.size() + offsets.size() > 0) {
        throw invalid(
            "--topic, --partition and --offset are only valid with the skip and fromOffsets"
                + " actions");
      }
    } else if (topics.isEmpty()
        || topics.size() != partitions.size()
        || topics.size() != offsets.size()) {
      throw invalid(action.id() + " requires --topic, --partition and --offset for each partition");
    }
    if (Stream.concat(partitions.stream(), offsets.stream())
        .anyMatch(number -> number.longValue() < 0)) {
      throw invalid("--partition and --offset must be at least 0");
    }
    return IntStream.range(0, topics.size())
        .mapToObj(i -> new ReplayRequest.Position(topics.get(i), partitions.get(i), offsets.get(i)))
        .toList();
  }

  private List<ReplayRequest.TimerRef> timers(Action action) {
    if (action != Action.SKIP_TIMER) {
      if (!timerIds.isEmpty()) {
        throw invalid("--timer is only valid with the skipTimer action");
      }
      return List.of();
    }
    if (topics.isEmpty()
        || topics.size() != partitions.size()
        || topics.size() != timerIds.size()
        || !offsets.isEmpty()) {
      throw invalid(
          "skipTimer requires --topic, --partition and --timer for each partition, and no --offset");
    }
    if (partitions.stream().anyMatch(number -> number < 0)) {
      throw invalid("--partition must be at least 0");
    }
    if (!timerIds.stream().allMatch(TimerId::isValid)) {
      throw invalid("--timer must be a timer ID, as shown by hamstring status");
    }
    return IntStream.range(0, topics.size())
        .mapToObj(
            i -> new ReplayRequest.TimerRef(topics.get(i), partitions.get(i), timerIds.get(i)))
        .toList();
  }

  ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
