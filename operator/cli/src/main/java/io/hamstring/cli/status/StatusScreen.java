package io.hamstring.cli.status;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.cli.view.ProblemLines;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.symptom.SymptomEvaluator;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Formats a pipeline's status for the terminal. The status may have been written by any operator
 * release.
 */
record StatusScreen(HamstringPipeline pipeline, Map<String, DeployedStage> deployed, Instant now) {

  private static final String UNKNOWN = "?";
  private static final int SHOWN_COMPLETED_REPLAYS = 3;

  /**
   * The conditions that summarize the others. Every other condition indicates a problem while it is
   * true.
   */
  private static final Set<String> SUMMARIES =
      Set.of("Ready", "Healthy", "Progressing", "Stalled", "SpecValid");

  /** A row for each pipeline. */
  static List<String> overview(List<StatusScreen> screens, boolean showsNamespace) {
    var rows =
        new ArrayList<>(List.of(List.of("NAMESPACE", "PIPELINE", "STATE", "PROBLEMS", "ROLLOUT")));
    for (var screen : screens) {
      var problems = screen.problems().stream().map(StatusScreen::title).toList();
      rows.add(
          List.of(
              screen.pipeline.getMetadata().getNamespace(),
              screen.pipeline.getMetadata().getName(),
              screen.state(),
              String.join(", ", problems),
              RolloutProgress.of(screen.pipeline).state()));
    }
    return table(
        rows.stream().map(row -> row.subList(showsNamespace ? 0 : 1, row.size())).toList());
  }

  /**
   * The whole screen.
   *
   * @param versions finds the version of a stage by its Deployment
   */
  List<String> lines(Function<Deployment, Optional<StageVersion>> versions) {
    var metadata = pipeline.getMetadata();
    var lines = new ArrayList<String>();
    lines.add(
        "Pipeline %s in namespace %s: %s"
            .formatted(metadata.getName(), metadata.getNamespace(), state()));
    if (listOf(status().conditions).isEmpty()) {
      lines.add(
          "No operator has reported a status. Check that the operator is running and watches"
              + " this namespace.");
    } else if (!RolloutProgress.isObserved(pipeline)) {
      lines.add(
          "The operator has not applied the latest edit, so this status describes an earlier"
              + " spec.");
    }
    if (!contradictions().isEmpty()) {
      lines.addAll(contradictions());
      lines.add(
          "If this persists outside a rollout, the status is outdated. Check that the operator"
              + " is running.");
    }
    addSection(lines, null, stages(versions));
    addSection(
        lines,
        "Problems",
        problems().stream().flatMap(this::perStage).flatMap(this::describe).toList());
    addSection(lines, "Event time", eventTime());
    addSection(lines, "Timers", timers());
    addSection(lines, "State memory (fullest worker)", stateUsage());
    addSection(lines, "Lookup tables", lookupTables());
    addSection(lines, "Replays", replays());
    addSection(lines, "Notes", notes());
    return lines.stream().map(PrintableText::of).toList();
  }

  private static void addSection(List<String> lines, String heading, List<String> content) {
    if (!content.isEmpty()) {
      lines.add("");
      Optional.ofNullable(heading).ifPresent(lines::add);
      content.forEach(line -> lines.add(heading == null ? line : "  " + line));
    }
  }

  private Optional<DeployedStage> deploymentOf(StageStatus stage) {
    return Optional.ofNullable(deployed.get(stage.name));
  }

  private Optional<DeployedStage> contradictionOf(StageStatus stage) {
    return deploymentOf(stage).filter(deployment -> deployment.contradicts(stage));
  }

  private List<String> contradictions() {
    return listOf(status().stages).stream()
        .flatMap(
            stage ->
                contradictionOf(stage).stream()
                    .map(
                        deployment ->
                            "Stage %s has %s workers ready, but the status reports %s."
                                .formatted(stage.name, deployment.workers(), workers(stage))))
        .toList();
  }

  private String state() {
    return contradictions().isEmpty()
        ? reportedState()
        : "unknown (last reported: " + reportedState() + ")";
  }

  private String reportedState() {
    var ready = condition("Ready");
    if (ready.isEmpty() || is("Ready", "Unknown")) {
      return "unknown";
    }
    if (is("Ready", "False")) {
      return "not ready";
    }
    var state =
        switch (requireNonNullElse(ready.get().reason, "")) {
          case "Suspended" -> "suspended";
          case "ScaledToZero" -> "scaled to zero";
          default -> "ready";
        };
    if (is("Healthy", "Unknown")) {
      return state + ", but its health is unknown";
    }
    if (!problems().isEmpty()) {
      return state + ", but not healthy";
    }
    return state.equals("ready") ? "ready and healthy" : state;
  }

  private List<String> stages(Function<Deployment, Optional<StageVersion>> versions) {
    var rows =
        new ArrayList<>(
            List.of(List.of("STAGE", "WORKERS", "LAG", "OLDEST", "LAST RECOVERY", "VERSION")));
    for (var stage : listOf(status().stages)) {
      rows.add(
          List.of(
              stage.name,
              contradictionOf(stage).map(DeployedStage::workers).orElse(workers(stage)),
              stage.lag == null ? UNKNOWN : stage.lag.toString(),
              requireNonNullElse(stage.lagAge, "-"),
              stage.lastRecovery == null ? "-" : age(stage.lastRecovery.at) + " ago",
              deploymentOf(stage)
                  .flatMap(DeployedStage::deployment)
                  .flatMap(versions)
                  .map(StageVersion::describe)
                  .orElse(UNKNOWN)));
    }
    return rows.size() == 1 ? List.of() : table(rows);
  }

  /** The ready and desired worker counts, as text. */
  private static String workers(StageStatus stage) {
    return ratio(stage.readyReplicas, stage.replicas).orElse(UNKNOWN)
        + ratio(stage.readyStandbyReplicas, stage.standbyReplicas)
            .map(" + %s standby"::formatted)
            .orElse("");
  }

  private static Optional<String> ratio(Integer ready, Integer wanted) {
    return Optional.ofNullable(wanted).map(count -> requireNonNullElse(ready, 0) + "/" + count);
  }

  /**
   * The conditions to show as problems, worst first. A summary condition such as {@code Ready} is
   * omitted if an earlier entry already shows its reason.
   */
  private List<PipelineCondition> problems() {
    var candidates = new ArrayList<PipelineCondition>();
    condition("SpecValid").filter(_ -> is("SpecValid", "False")).ifPresent(candidates::add);
    listOf(status().conditions).stream()
        .filter(condition -> !SUMMARIES.contains(condition.type) && "True".equals(condition.status))
        .forEach(candidates::add);
    condition("Stalled").filter(_ -> is("Stalled", "True")).ifPresent(candidates::add);
    for (var type : List.of("Ready", "Healthy")) {
      condition(type).filter(_ -> !is(type, "True")).ifPresent(candidates::add);
    }
    var listed = new HashSet<String>();
    var problems = new ArrayList<PipelineCondition>();
    for (var condition : candidates) {
      if (!SUMMARIES.contains(condition.type) || !listed.contains(condition.reason)) {
        problems.add(condition);
        listed.add(condition.type);
        listed.add(condition.reason);
      }
    }
    return problems;
  }

  /**
   * The stages' problems of this condition's type, or else the condition itself, which describes
   * only the worst stage.
   */
  private Stream<? extends PipelineCondition> perStage(PipelineCondition condition) {
    var ofStages =
        listOf(status().stages).stream()
            .flatMap(stage -> listOf(stage.problems).stream())
            .filter(problem -> condition.type.equals(problem.type))
            .sorted(
                Comparator.comparing(problem -> !Objects.equals(problem.reason, condition.reason)))
            .toList();
    var messages = new HashSet<String>();
    return !ofStages.isEmpty()
        ? ofStages.stream().filter(problem -> messages.add(problem.message))
        : Stream.of(condition);
  }

  private Stream<String> describe(PipelineCondition problem) {
    var heading = title(problem) + ", " + durationOf(problem);
    return Stream.concat(Stream.of(heading), ProblemLines.of(problem).map("  "::concat));
  }

  /**
   * Describes how long a problem has lasted. The {@code Ready} and {@code Healthy} conditions keep
   * their {@code lastTransitionTime} when only the reason changes, so that time can predate the
   * current problem. If the problem is a running rollout, the rollout's duration is taken from the
   * {@code Progressing} condition.
   */
  private String durationOf(PipelineCondition problem) {
    var age = age(problem.lastTransitionTime);
    if (!problem.type.equals("Ready") && !problem.type.equals("Healthy")) {
      return "for " + age;
    }
    var state =
        "Unknown".equals(problem.status)
            ? "unknown"
            : "not " + problem.type.toLowerCase(Locale.ROOT);
    return condition("Progressing")
        .filter(progressing -> Objects.equals(progressing.reason, problem.reason))
        .filter(progressing -> "True".equals(progressing.status))
        .map(progressing -> age(progressing.lastTransitionTime))
        .filter(ofRollout -> !ofRollout.equals(age))
        .map(ofRollout -> "for %s (%s for %s)".formatted(ofRollout, state, age))
        .orElse(state + " for " + age);
  }

  /** The name under which the runbook lists a problem. */
  private static String title(PipelineCondition problem) {
    var reason = requireNonNullElse(problem.reason, problem.type);
    return SUMMARIES.contains(problem.type) || reason.equals(problem.type)
        ? reason
        : problem.type + " (" + reason + ")";
  }

  private List<String> eventTime() {
    var rows = new ArrayList<>(List.of(List.of("STAGE", "BEHIND", "LATE RECORDS (10m)")));
    for (var stage : listOf(status().stages)) {
      if (stage.eventTime != null) {
        rows.add(
            List.of(
                stage.name,
                requireNonNullElse(stage.eventTime.delay, UNKNOWN),
                Objects.toString(stage.eventTime.lateRecords, "-")));
      }
    }
    return rows.size() == 1 ? List.of() : table(rows);
  }

  private List<String> timers() {
    var rows = new ArrayList<>(List.of(List.of("STAGE", "PENDING", "OVERDUE")));
    for (var stage : listOf(status().stages)) {
      if (stage.eventTime != null && stage.eventTime.pendingTimers != null) {
        rows.add(
            List.of(
                stage.name,
                stage.eventTime.pendingTimers.toString(),
                Objects.toString(stage.eventTime.overdueTimers, UNKNOWN)));
      }
    }
    return rows.size() == 1 ? List.of() : table(rows);
  }

  private List<String> stateUsage() {
    var lines = new ArrayList<String>();
    for (var stage : listOf(status().stages)) {
      var state = stage.state;
      if (state != null
          && state.usedBytes != null
          && requireNonNullElse(state.limitBytes, 0L) > 0) {
        lines.add(
            "stage %s: %s of %s MiB (%s%%)"
                .formatted(
                    stage.name,
                    state.usedBytes >> 20,
                    state.limitBytes >> 20,
                    100 * state.usedBytes / state.limitBytes));
      }
    }
    return lines;
  }

  private List<String> lookupTables() {
    var rows = new ArrayList<>(List.of(List.of("STAGE", "TABLE", "ROWS", "BYTES")));
    for (var stage : listOf(status().stages)) {
      for (var table : listOf(stage.lookupTables)) {
        rows.add(
            List.of(
                stage.name,
                table.name,
                Objects.toString(table.rows, UNKNOWN),
                Objects.toString(table.bytes, UNKNOWN)));
      }
    }
    return rows.size() == 1 ? List.of() : table(rows);
  }

  private List<String> replays() {
    var all = listOf(status().replays);
    var completed = all.stream().filter(replay -> "Completed".equals(replay.phase)).toList();
    var hidden = completed.subList(0, Math.max(0, completed.size() - SHOWN_COMPLETED_REPLAYS));
    return all.stream()
        .filter(replay -> hidden.stream().noneMatch(old -> old == replay))
        .map(this::describe)
        .toList();
  }

  private String describe(ReplayStatus replay) {
    return "%s of stage %s: %s for %s%s"
        .formatted(
            replay.id,
            replay.stage,
            replay.phase,
            age(replay.since),
            replay.message == null ? "" : "; " + replay.message);
  }

  /** Information for the user that does not indicate a problem. */
  private List<String> notes() {
    var notes = new ArrayList<String>();
    for (var condition : listOf(status().conditions)) {
      var message = requireNonNullElse(condition.message, "");
      boolean isNotable =
          switch (condition.type) {
            case "Progressing" ->
                is("Progressing", "True") && is("Ready", "True")
                    || "Paused".equals(condition.reason);
            case "SpecValid" -> "SpecValidWithWarnings".equals(condition.reason);
            case "Healthy" ->
                "NoSymptoms".equals(condition.reason)
                    && listOf(status().conditions).stream()
                        .anyMatch(
                            other -> SymptomEvaluator.INPUT_NEVER_WRITTEN.equals(other.reason));
            default -> false;
          };
      if (isNotable) {
        notes.add(message);
      }
    }
    for (var stage : listOf(status().stages)) {
      listOf(stage.warnings).forEach(text -> notes.add("stage " + stage.name + ": " + text));
      if (stage.scaling != null && stage.scaling.message != null) {
        notes.add("autoscaler of stage " + stage.name + ": " + stage.scaling.message);
      }
    }
    return notes;
  }

  private String age(String time) {
    try {
      var age = Duration.between(Instant.parse(requireNonNullElse(time, "")), now);
      if (age.toMinutes() < 2) {
        return Math.max(0, age.toSeconds()) + "s";
      }
      if (age.toHours() < 2) {
        return age.toMinutes() + "m";
      }
      return age.toDays() < 2 ? age.toHours() + "h" : age.toDays() + "d";
    } catch (DateTimeParseException missing) {
      return UNKNOWN;
    }
  }

  private boolean is(String type, String status) {
    return condition(type).filter(condition -> status.equals(condition.status)).isPresent();
  }

  private Optional<PipelineCondition> condition(String type) {
    return listOf(status().conditions).stream()
        .filter(condition -> type.equals(condition.type))
        .findFirst();
  }

  private HamstringPipelineStatus status() {
    return requireNonNullElse(pipeline.getStatus(), new HamstringPipelineStatus());
  }

  private static <T> List<T> listOf(List<T> optional) {
    return requireNonNullElse(optional, List.of());
  }

  private static List<String> table(List<List<String>> rows) {
    var cells = rows.stream().map(row -> row.stream().map(PrintableText::of).toList()).toList();
    var format = new StringBuilder();
    for (int column = 0; column < cells.getFirst().size(); column++) {
      int width = 0;
      for (var row : cells) {
        width = Math.max(width, row.get(column).length());
      }
      format.append("%-").append(width + 3).append('s');
    }
    return cells.stream()
        .map(row -> format.toString().formatted(row.toArray()).stripTrailing())
        .toList();
  }
}
