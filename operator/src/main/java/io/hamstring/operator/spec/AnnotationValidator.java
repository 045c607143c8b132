package io.hamstring.operator.spec;

import static io.hamstring.operator.spec.PipelineAnnotations.DROP_RECORDS;
import static io.hamstring.operator.spec.PipelineAnnotations.NEW_GROUP;
import static io.hamstring.operator.spec.PipelineAnnotations.PAUSE;
import static io.hamstring.operator.spec.PipelineAnnotations.REMOVE_MEMBERS;
import static io.hamstring.operator.spec.PipelineAnnotations.RESTART;
import static io.hamstring.operator.spec.PipelineAnnotations.STOP_FIRST;
import static io.hamstring.operator.spec.PipelineAnnotations.TRUST_VERSION;

import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import io.hamstring.operator.message.ReportedText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds unknown {@code hamstring.io/} annotations and malformed values. Some annotations are
 * allowed to name a version or stage that no longer exists, so only the format of their values is
 * checked.
 *
 * @param pipeline empty if the spec is invalid, in which case names are not looked up
 */
record AnnotationValidator(PipelineAnnotations annotations, Optional<Pipeline> pipeline) {

  // Limits the warnings, because annotations can be larger than the condition message that reports
  // them.
  private static final int MAX_WARNINGS = 10;
  private static final int MAX_QUOTED_LENGTH = 80;

  /** Values that suggest that the annotation was mistaken for a boolean flag. */
  private static final Set<String> SWITCH_VALUES = Set.of("true", "false", "*");

  List<SpecProblem> warnings() {
    return annotations.annotations().keySet().stream()
        .flatMap(this::problemsOf)
        .distinct()
        .limit(MAX_WARNINGS)
        .toList();
  }

  private Stream<SpecProblem> problemsOf(String key) {
    var path = "annotation " + key;
    var entries = annotations.entries(key).stream();
    return switch (key) {
      case PAUSE ->
          check(
              path,
              Stream.of(annotations.annotations().get(key)),
              value -> value.matches("(?i)true|false"),
              "is '%s', not 'true'",
              "use true or false");
      // Check that the stage exists. Nothing else reports a misspelled name, so the user would
      // assume that the stage has restarted.
      case RESTART ->
          check(
              path,
              entries.map(entry -> stageOf(entry).strip()),
              this::isStage,
              "there is no stage '%s'",
              "use <stage>@<number>, or remove the entry if the stage was removed");
      case STOP_FIRST ->
          check(
              path,
              entries,
              entry -> entry.equals("*") || isStageName(entry),
              "'%s' is not a stage name",
              "use stage names, or * for all stages");
      case DROP_RECORDS ->
          check(
              path,
              entries.map(AnnotationValidator::stageOf),
              this::isStageName,
              "'%s' is not a stage name",
              "use <stage> or <stage>@<number>");
      case NEW_GROUP ->
          check(
              path,
              entries,
              group -> !isSwitch(group) || anyStageHas(PipelineStage::group, group),
              "'%s' is not a consumer group",
              "use the name of the new group");
      case TRUST_VERSION ->
          check(
              path,
              entries,
              version -> version.matches("[0-9a-f]{16}"),
              "'%s' is not a version",
              "copy the hash from status.stages[].version");
      case REMOVE_MEMBERS ->
          check(
              path,
              entries,
              member -> GroupInstanceId.of(member).isPresent(),
              "'%s' is not the group.instance.id of a worker",
              "copy it from the GhostMember condition");
      default ->
          Stream.of(
              SpecProblem.at(
                  path,
                  "is unknown and has no effect",
                  "use drop-records, new-group, pause-reconciliation, remove-members, restart, stop-first or trust-version"));
    };
  }

  private static Stream<SpecProblem> check(
      String path, Stream<String> values, Predicate<String> isValid, String fault, String remedy) {
    return values
        .filter(isValid.negate())
        .map(
            value ->
                SpecProblem.at(
                    path,
                    fault.formatted(ReportedText.truncated(value, MAX_QUOTED_LENGTH)),
                    remedy));
  }

  private static String stageOf(String entry) {
    return entry.split("@", 2)[0];
  }

  private static boolean isSwitch(String value) {
    return SWITCH_VALUES.contains(value.toLowerCase(Locale.ROOT));
  }

  /** Whether the name could belong to a current or removed stage. */
  private boolean isStageName(String name) {
    return isStage(name) || name.matches("[a-z0-9-]+") && !isSwitch(name);
  }

  private boolean isStage(String name) {
    return anyStageHas(PipelineStage::name, name);
  }

  private boolean anyStageHas(Function<PipelineStage, String> field, String value) {
    return pipeline.isEmpty()
        || pipeline.get().stages().stream().map(field).anyMatch(value::equals);
  }
}
