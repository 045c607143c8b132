package io.hamstring.operator.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RunbookTest {

  private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
  private static final Path RUNBOOK = MODULE.resolve("docs/runbook.md");
  private static final Path ALERTS = MODULE.resolve("../helm/hamstring-operator/files/alerts.yaml");

  private static final List<String> SYMPTOMS =
      Arrays.stream(SymptomType.values()).map(SymptomType::id).toList();

  @Test
  void everyConditionIsDocumented() throws IOException {
    var sections =
        Pattern.compile("(?m)^### (\\w+)\\R\\R(?!#).{15}")
            .matcher(Files.readString(RUNBOOK))
            .results()
            .map(section -> section.group(1))
            .toList();

    assertThat(sections)
        .as("sections with a text in docs/runbook.md")
        .contains("Ready", "Healthy", "Progressing", "Stalled", "SpecValid")
        .containsAll(SYMPTOMS);
  }

  @Test
  void everyReasonIsNamedInTheEntryOfItsCondition() throws IOException {
    var runbook = Files.readString(RUNBOOK);

    assertThat(ProblemReason.values())
        .filteredOn(
            reason -> {
              var entry = runbook.split("\n### " + reason.type().id() + "\n")[1].split("\n#")[0];
              return !entry.contains("`" + reason.id() + "`");
            })
        .extracting(ProblemReason::id)
        .as("reasons that a search in docs/runbook.md does not find")
        .isEmpty();
  }

  @Test
  void conditionTableShowsTheSeverityAndDelayOfEachAlert() throws IOException {
    var rows =
        Pattern.compile(
                "(?m)^  - \\{.*(?:condition|alert): (\\w+),.*? severity: (\\w+), for: (\\w+)")
            .matcher(Files.readString(ALERTS))
            .results()
            .map(
                rule ->
                    "| `Hamstring%s` | %s | %s |"
                        .formatted(rule.group(1), rule.group(2), rule.group(3)))
            .toList();

    assertThat(rows).hasSizeGreaterThanOrEqualTo(SYMPTOMS.size());
    assertThat(MODULE.resolve("docs/monitoring.md")).content().contains(rows);
  }

  @Test
  void everySymptomHasAnAlert() throws IOException {
    var alerts = Files.readString(ALERTS);

    assertThat(SYMPTOMS)
        .filteredOn(symptom -> !alerts.contains("{condition: " + symptom + ","))
        .as("symptoms without a row in the chart's files/alerts.yaml")
        .isEmpty();
  }
}
