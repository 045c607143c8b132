package io.hamstring.e2e.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What users wrote for a released CRD or chart is still valid, and means the same. */
class ReleasedSchemasTest {

  private static final String CRD = "../../crds/hamstringpipelines.hamstring.io-v1.yml";
  private static final String SCHEMA = "/spec/versions/0/schema/openAPIV3Schema";

  /** Changes that the comparison cannot judge, and that refuse no resource that was valid. */
  private static final List<String> HARMLESS =
      List.of(
          ".status has another default: {\"observedGeneration\":-1,\"conditions\":[]}",
          ".status.stages[].workers is removed",
          ".status.stages[].standby is removed",
          ".status.summary.stages is removed",
          ".status.summary.symptoms is removed",
          // Stored resources keep the values that they have.
          ".spec.fencing.unresponsiveAfter has another default: \"5s\"",
          ".spec.fencing.lostNodes has another default: true",
          "rule (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))",
          "rule (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.certificate))",
          "rule !has(self.type) || !(self.type in ['plain', 'scram-sha-256', 'scram-sha-512'])"
              + " || has(self.username) && has(self.passwordSecret)",
          "rule !has(self.oldestFirst) || !self.oldestFirst || !has(self.parallelRecords)",
          "rule !has(self.type) || self.type != 'tls' || has(self.certificateSecret)"
              + " && has(self.keySecret) || has(self.certificateAndKey)");

  @ParameterizedTest
  @EnumSource(from = "SECOND")
  void crdIsOnlyExtended(Release release) throws IOException {
    var released = release.tree("crd.yaml");
    var current = read(CRD);

    assertThat(SchemaComparison.breaks(released.at(SCHEMA), current.at(SCHEMA)))
        .filteredOn(change -> HARMLESS.stream().noneMatch(change::endsWith))
        .isEmpty();
    assertThat(current.at("/spec/names")).isEqualTo(released.at("/spec/names"));
  }

  @Test
  void crdHasAllFieldsOfTheFirstRelease() throws IOException {
    assertThat(
            SchemaComparison.breaks(
                Release.FIRST.tree("crd.yaml").at(SCHEMA), read(CRD).at(SCHEMA)))
        .noneMatch(change -> change.endsWith("is removed") && !HARMLESS.contains(change));
  }

  @Test
  void chartValuesAreOnlyExtended() throws IOException {
    assertThat(
            SchemaComparison.breaks(
                Release.LAST.tree("values.schema.json"),
                read("../../helm/hamstring-operator/values.schema.json")))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void samplesResolveToTheSameStagesTopicsAndGroups(Release release) {
    assertThat(release.samples())
        .isNotEmpty()
        .allSatisfy(sample -> sample.assertResolvesAsReleased(sample.in("security")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {items: {properties: {a: {}}}} | {items: {}}                             | [].a is removed
          {type: string}                 | {type: integer}                         | another type
          {enum: [a, b]}                 | {enum: [a, c]}                          | another enum
          {default: 1}                   | {default: 2}                            | another default
          {maximum: 2}                   | {maximum: 1}                            | another maximum
          {}                             | {minLength: 1}                          | another minLength
          {}                             | {required: [a]}                         | another required
          {}                             | {x-kubernetes-validations: [{rule: a}]} | new rule a
          """)
  void comparisonFindsEachKindOfBreak(String before, String now, String found) throws IOException {
    var yaml = new YAMLMapper();

    assertThat(SchemaComparison.breaks(yaml.readTree(before), yaml.readTree(now)))
        .singleElement()
        .asString()
        .contains(found);
  }

  private static JsonNode read(String file) throws IOException {
    return new YAMLMapper().readTree(Files.readString(Path.of(file)));
  }
}
