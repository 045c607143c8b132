package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatResolverTest {

  private static final String REGISTRY =
      """
      {url: 'https://registry', mapping: v2, username: app, passwordSecret: {name: registry, key: password},
       trustedCertificates: [{kind: ConfigMap, name: authority, key: ca.crt}]}\
      """;
  private static final String SCHEMAS =
      "[{topic: invoices, value: {version: 3}, key: {subject: ids, version: 1}}]";

  private static SpecResolution resolve(String registry, String schemas) {
    return TestSpecs.resolve(
        """
        kafka: {bootstrapServers: 'kafka:9092'}
        %s
        stages:
          - name: bill
            type: custom
            processor: {className: a.B}
            inputs: {topics: [orders], valueFormat: registry}
            outputs: {topics: [invoices], schemas: %s}
          - {name: next, type: custom, processor: {className: a.C}, inputs: {stages: [bill]}}
        """
            .formatted(registry == null ? "" : "schemaRegistry: " + registry, schemas));
  }

  @Test
  void onlyAStageThatUsesTheRegistryGetsItsSettingsAndSecrets() {
    var resolution = resolve(REGISTRY, SCHEMAS);
    var stages = resolution.pipeline().orElseThrow().stages();

    var formats = stages.get(0).settings().stage().formats();
    assertThat(resolution.warnings()).isEmpty();
    assertThat(formats.readsValues()).isTrue();
    assertThat(formats.readsKeys()).isFalse();
    assertThat(formats.outputs())
        .containsExactly(
            new OutputSchemas(
                "invoices", new SchemaVersion("ids", 1), new SchemaVersion("invoices-value", 3)));
    assertThat(stages.get(0).secretFiles())
        .containsOnlyKeys(
            formats.registry().passwordFile(), formats.registry().certificateFiles().get(0));
    assertThat(stages.get(1).settings().stage().formats()).isEqualTo(FormatSettings.NONE);
    assertThat(stages.get(1).secretFiles()).isEmpty();
  }

  private static SpecResolution resolveChain(String sortFormat) {
    return TestSpecs.resolve(
        """
        kafka: {bootstrapServers: 'kafka:9092'}
        schemaRegistry: %s
        stages:
          - name: bill
            type: custom
            processor: {className: a.B}
            inputs: {topics: [orders]}
            outputs: {schemas: [{topic: keyed, value: {version: 1}}]}
          - {name: keyed, type: repartition, inputs: {stages: [bill], keyFormat: registry}}
          - name: sorted
            type: sort
            inputs: {stages: [keyed], valueFormat: %s}
            config: {lateness: 1s, late: forward}
          - name: next
            type: custom
            processor: {className: a.C}
            inputs: {stages: [sorted], valueFormat: registry}
        """
            .formatted(REGISTRY, sortFormat));
  }

  @Test
  void encodedValuesPassThroughRepartitionAndSortAndDecodedKeysStayDecoded() {
    var resolution = resolveChain("raw");

    var repartition = resolution.pipeline().orElseThrow().stages().get(1).settings().stage();
    assertThat(resolution.warnings()).isEmpty();
    assertThat(repartition.formats().tableTopics())
        .containsExactly("pipeline-repartition_to_sort-sorted");
  }

  @Test
  void aSortStageHasNoFormats() {
    assertThat(resolveChain("registry").problems())
        .singleElement()
        .asString()
        .startsWith("spec.stages[2]: uses the schema registry, but a stage of type sort");
  }

  @Test
  void theWorkerReadsWhatTheOperatorWritesAndAnOlderOneSeesAnUnknownType() {
    var settings = resolve(REGISTRY, SCHEMAS).pipeline().orElseThrow().stages().get(0).settings();

    var document = WorkerConfigFormat.toDocument(settings);

    assertThat(WorkerConfigFormat.parse(document, Map.of()).stage()).isEqualTo(settings.stage());
    assertThat(document.toString()).contains("type=custom with a schema registry");
  }

  @Test
  void onlyTheSecondMappingStopsAWorkerThatDoesNotKnowIt() {
    var second = settings("{url: 'https://a', mapping: v2}");
    var document = WorkerConfigFormat.toDocument(second);

    assertThat(WorkerConfigFormat.parse(document, Map.of()).stage()).isEqualTo(second.stage());
    assertThat(document.toString()).contains("type=custom with a schema registry and mapping v2");
    assertThat(
            WorkerConfigFormat.toDocument(settings("{url: 'https://a', mapping: v1}")).toString())
        .doesNotContain("mapping");
  }

  @Test
  void settingTheFirstMappingChangesNoWorker() {
    assertThat(settings("{url: 'https://a', mapping: v1}"))
        .isEqualTo(settings("{url: 'https://a'}"));
  }

  private static WorkerSettings settings(String registry) {
    return resolve(registry, SCHEMAS).pipeline().orElseThrow().stages().get(0).settings();
  }

  @Test
  void theNameOfAFollowingStageStandsForItsTopic() {
    var resolution = resolve(REGISTRY, "[{topic: next, value: {subject: s, version: 1}}]");
    var stages = resolution.pipeline().orElseThrow().stages();

    assertThat(stages.get(0).settings().stage().formats().outputs())
        .extracting(OutputSchemas::topic)
        .isEqualTo(stages.get(1).inputTopics());
    assertThat(resolution.warnings())
        .singleElement()
        .asString()
        .startsWith("spec.stages[1].inputs.valueFormat: is not registry, but stage 'bill' has a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
                                                          | []                  | spec.schemaRegistry: is missing, but stage 'bill'
          {url: 'http://a:1,b:2'}                         | []                  | spec.schemaRegistry.url: is not a single valid address
          {url: 'http://a:99999'}                         | []                  | spec.schemaRegistry.url: is not a single valid address
          {url: 'https://a', username: u}                 | []                  | spec.schemaRegistry.passwordSecret: is missing
          {url: 'https://a', passwordSecret: {name: s, key: k}} | []            | spec.schemaRegistry.username: is missing
          {url: 'https://a'} | [{topic: invoice, value: {version: 1}}]          | schemas[0].topic: is 'invoice', which is not an output of this stage; use one of next,
          {url: 'https://a'} | [{topic: invoices}]                              | schemas[0]: does not specify a schema
          {url: 'https://a'} | [{topic: next, key: {version: 1}}, {topic: next}] | schemas[1].topic: is 'next' again
          """)
  void aMistakeIsReportedWithItsField(String registry, String schemas, String problem) {
    assertThat(resolve(registry, schemas).problems()).singleElement().asString().contains(problem);
  }
}
