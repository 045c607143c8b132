package io.hamstring.operator.convert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.spec.CrdValidator;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.yaml.YamlReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Converts {@code config.yaml}, which differs from the defaults of both systems, and files with the
 * values that HAMSTRING ships.
 */
class HamstringConfigConverterTest {

  private static final Path FILES = Path.of("src/test/resources/io/hamstring/operator/convert");

  @Test
  void convertedPipelineIsValid() throws IOException {
    var spec = converted().resource().get("spec");
    var specResolution = SpecResolver.resolve(spec, TestSpecs.IDENTITY);

    assertThat(CrdValidator.violations(spec)).isEmpty();
    assertThat(specResolution.problems()).isEmpty();
    var pipeline = specResolution.pipeline().orElseThrow();
    assertThat(pipeline.stages())
        .extracting(stage -> stage.name() + " " + stage.inputTopics() + " " + stage.outputTopics())
        .containsExactly(
            "logserver-dns [sensors-dns] [pipeline-logserver_to_collector-first_collector,"
                + " pipeline-logserver_to_collector-tunnel_collector]",
            "first-collector [pipeline-logserver_to_collector-first_collector]"
                + " [pipeline-batch_sender_to_prefilter-first_filter]",
            "tunnel-collector [pipeline-logserver_to_collector-tunnel_collector]"
                + " [pipeline-batch_sender_to_prefilter-tunnel_filter]",
            "first-filter [pipeline-batch_sender_to_prefilter-first_filter]"
                + " [pipeline-prefilter_to_inspector-first_inspector]",
            "tunnel-filter [pipeline-batch_sender_to_prefilter-tunnel_filter]"
                + " [pipeline-prefilter_to_inspector-tunnel_inspector]",
            "first-inspector [pipeline-prefilter_to_inspector-first_inspector]"
                + " [pipeline-inspector_to_detector-RF_detector]",
            "tunnel-inspector [pipeline-prefilter_to_inspector-tunnel_inspector]"
                + " [pipeline-inspector_to_detector-tunnel]",
            "rf-detector [pipeline-inspector_to_detector-RF_detector]"
                + " [pipeline-detector_to_alerter-generic, pipeline-detector_to_alerter-second]",
            "tunnel [pipeline-inspector_to_detector-tunnel]"
                + " [pipeline-detector_to_detector-second_look,"
                + " pipeline-detector_to_alerter-generic]",
            "second-look [pipeline-detector_to_detector-second_look]"
                + " [pipeline-detector_to_detector-third_look]",
            "third-look [pipeline-detector_to_detector-third_look]"
                + " [pipeline-detector_to_alerter-generic]",
            "generic [pipeline-detector_to_alerter-generic] [outside]");
  }

  @ParameterizedTest(name = "{0} = {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /kafka/bootstrapServers            | kafka1:19092,kafka2:19093
          /kafka/topics/partitions           | 8
          /kafka/topics/replicationFactor    | 2
          /timeouts/maxPollInterval          | 30m
          /batch/size                        | 100
          /batch/timeout                     | 50ms
          /stages/0/config/ipv4PrefixLength  | 16
          /stages/1/config/batchSize         | 1500
          /stages/1/config/batchTimeout      | 5s
          /stages/3/config/relevanceMethod   | check_dga_relevance
          /stages/3/config/requiredLogInformation/1/1 | IpAddress
          /stages/5/config/anomalyThreshold  | 0.2
          /stages/5/config/timeType          | s
          /stages/5/config/models/0/model    | ZScoreDetector
          /stages/5/replicas                 | 1
          /stages/7/config/threshold         | 0.7
          /stages/7/replicas                 | 3
          /stages/8/config/detectorClassName | DomainatorDetector
          /stages/8/config/threshold         | 0.05
          """)
  void valuesComeFromTheFileOrFromTheDefaultsOfHamstring(String pointer, String value)
      throws IOException {
    var node = converted().resource().get("spec").at(pointer);

    assertThat(node.isValueNode() ? node.asText() : node.toString()).isEqualTo(value);
  }

  @Test
  void numbersInQuotesAreRead() throws IOException {
    var text = Files.readString(FILES.resolve("config.yaml"));
    var quoted = text.replaceAll(": ([0-9.]+)(?=[\n},])", ": \"$1\"");

    assertThat(quoted).contains("batch_size: \"1500\"", "max_workers: \"3\"");
    assertThat(HamstringConfigConverter.convert(parse(quoted), "security", "dns").resource())
        .hasToString(converted().resource().toString());
  }

  @Test
  void aValueThatIsNotANumberIsRejected() throws IOException {
    var document = shipped();
    document
        .withObject("/pipeline/log_collection/default_batch_handler_config")
        .put("batch_size", "2,000");

    assertThatThrownBy(() -> HamstringConfigConverter.convert(document, "n", "p"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "pipeline.log_collection.default_batch_handler_config.batch_size must be a number such"
                + " as 2000 or 0.5, was '2,000'");
  }

  @Test
  void everyChangeIsADecisionOrADetail() throws IOException {
    var converted = converted();

    assertThat(converted.details().stream().map(line -> line.replaceFirst(":.*", "")))
        .containsExactlyInAnyOrder(
            "logging",
            "pipeline.resilience",
            "pipeline.data_inspection[0].inspector_module_name",
            "pipeline.data_inspection[0].models[0].module",
            "pipeline.data_inspection[0].models[0].model_args",
            "pipeline.data_analysis[0].detector_module_name",
            "pipeline.data_analysis[0].model",
            "pipeline.data_analysis[0].checksum",
            "pipeline.zeek",
            "environment.kafka_brokers[0].external_port",
            "environment.kafka_brokers[0].node_ip",
            "environment.kafka_brokers[1].external_port",
            "environment.kafka_brokers[1].node_ip");
    assertThat(converted.decisions())
        .anyMatch(line -> line.matches("environment.kafka_topics: .* 8 partitions.*"))
        .anyMatch(line -> line.startsWith("Not converted: attributor, orphan (Python required)."));
  }

  @Test
  void theShippedFileBecomesAPipelineThatDetectsAndAlerts() throws IOException {
    var converted = converted("shipped.yaml");

    assertThat(problems(converted)).isEmpty();
    var stages = converted.resource().at("/spec/stages");
    assertThat(stages)
        .extracting(stage -> stage.get("name").asText() + " " + stage.get("group").asText())
        .containsExactly(
            "logserver-dns log_storage.hamstring_input-dns",
            "dga-collector log_collection.pipeline-logserver_to_collector-dga_collector",
            "domainator-collector"
                + " log_collection.pipeline-logserver_to_collector-domainator_collector",
            "dga-filter log_filtering.pipeline-batch_sender_to_prefilter-dga_filter",
            "domainator-filter log_filtering.pipeline-batch_sender_to_prefilter-domainator_filter",
            "dga-inspector data_inspection.pipeline-prefilter_to_inspector-dga_inspector",
            "domainator-inspector"
                + " data_inspection.pipeline-prefilter_to_inspector-domainator_inspector",
            "rf-dga-detector data_analysis.pipeline-inspector_to_detector-RF-dga_detector",
            "domainator data_analysis.pipeline-inspector_to_detector-domainator",
            "generic data_alerting.pipeline-detector_to_alerter-generic");
    assertThat(stages.at("/0/config/keyBy").asText()).isEqualTo("messageId");
    assertThat(stages.at("/5/config").toString())
        .isEqualTo("{\"inspectorClassName\":\"NoInspector\"}");
    assertThat(stages.at("/9/config").toString()).isEqualTo("{\"format\":\"hamstring\"}");
    assertThat(converted.decisions())
        .hasSizeLessThanOrEqualTo(10)
        .allMatch(line -> line.length() < 300)
        .anyMatch(line -> line.startsWith("dga-inspector: forwards all batches"))
        .anyMatch(line -> line.startsWith("generic: writes alerts only to the topic"));
  }

  @Test
  void versionOneBecomesAPipelineOfItsOwn() throws IOException {
    var converted = converted("version-one.yaml");

    assertThat(problems(converted)).isEmpty();
    assertThat(converted.resource().at("/spec/kafka/bootstrapServers").asText())
        .isEqualTo("kafka1:19092,kafka2:19093");
    assertThat(converted.resource().at("/spec/stages"))
        .extracting(stage -> stage.get("name").asText() + " " + stage.has("group"))
        .containsExactly(
            "logserver-dns false",
            "dga-collector false",
            "dga-filter false",
            "dga-inspector false",
            "dga-detector false",
            "generic false");
    assertThat(converted.decisions())
        .anyMatch(line -> line.startsWith("HAMSTRING 1 reads lines of text"));
  }

  @Test
  void aTunnelDetectorGetsLinesWithAnswers() throws IOException {
    var document = shipped();
    document.withObject("/pipeline/data_inspection/1").put("prefilter_name", "dga_filter");

    var converted = HamstringConfigConverter.convert(document, "security", "dns");

    assertThat(problems(converted)).isEmpty();
    assertThat(converted.resource().at("/spec/stages/2/config").toString())
        .isEqualTo("{\"relevanceMethod\":\"no_relevance_check\"}");
    assertThat(converted.decisions())
        .anyMatch(line -> line.startsWith("dga-filter: forwards all lines"));
  }

  @Test
  void aUsersOwnFilterStaysBeforeATunnelDetector() throws IOException {
    var document = shipped();
    document.withObject("/pipeline/data_inspection/1").put("prefilter_name", "dga_filter");
    var rule =
        document
            .withArray("/pipeline/log_collection/collectors/0/required_log_information")
            .addArray()
            .add("site")
            .add("ListItem");
    rule.addArray().add("office").add("guest");
    rule.addArray().add("office");

    var converted = HamstringConfigConverter.convert(document, "security", "dns");

    assertThat(problems(converted)).isEmpty();
    var config = converted.resource().at("/spec/stages/2/config");
    assertThat(config.path("relevanceMethod").asText()).isEqualTo("check_dga_relevance");
    assertThat(config.path("requiredLogInformation"))
        .contains(rule)
        .noneMatch(kept -> kept.path(0).asText().equals("status_code"));
    assertThat(converted.decisions())
        .anyMatch(line -> line.contains("site is office/guest (relevant: office)"));
  }

  @Test
  void otherTopicPrefixesAreADecision() throws IOException {
    var document = shipped();
    document
        .withObject("/environment/kafka_topics_prefix/pipeline")
        .put("prefilter_to_inspector", "mine")
        .put("logserver_in", "sensors");

    var converted = HamstringConfigConverter.convert(document, "security", "dns");

    var stages = converted.resource().at("/spec/stages");
    assertThat(stages.at("/0/inputs/topics/0").asText()).isEqualTo("sensors-dns");
    assertThat(stages.at("/5/name").asText()).isEqualTo("dga-inspector");
    assertThat(stages.at("/5").has("group")).isFalse();
    assertThat(stages.at("/7").has("group")).isTrue();
    assertThat(converted.decisions())
        .anyMatch(line -> line.contains("not your prefixes for prefilter_to_inspector."));
  }

  @Test
  void otherFilesAreRejected() {
    assertThatThrownBy(() -> HamstringConfigConverter.convert(TestSpecs.tree("a: 1"), "n", "p"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("pipeline.log_collection and environment.kafka_brokers are required");
  }

  @Test
  void aFileWithoutASupportedDetectorIsRejected() throws IOException {
    var document = shipped();
    document.withObject("/pipeline").putArray("data_analysis");

    assertThatThrownBy(() -> HamstringConfigConverter.convert(document, "n", "p"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("pipeline.data_analysis has no detector that can be converted");
  }

  @Test
  void partitionsOfExistingTopicsNeedADecisionIfHamstringKeepsThem() throws IOException {
    var document = shipped();
    var expanding = HamstringConfigConverter.convert(document, "n", "p");
    document.withObject("/environment/kafka_topics").put("auto_expand_partitions", false);
    var keeping = HamstringConfigConverter.convert(document, "n", "p");

    assertThat(expanding.resource().at("/spec/kafka/topics").has("growExisting")).isFalse();
    assertThat(expanding.details()).anyMatch(line -> line.contains("growExisting"));
    assertThat(keeping.decisions()).anyMatch(line -> line.contains("auto_expand_partitions"));
  }

  @Test
  void commitRetryAndBatchTimeoutReachTheWorkers() throws IOException {
    var document = shipped();
    document.withObject("/environment/kafka_consumer").put("commit_retry_timeout_seconds", 7);
    document.withObject("/environment/kafka_transaction_batch").put("timeout_ms", 900);

    var spec = HamstringConfigConverter.convert(document, "n", "p").resource().get("spec");

    var settings =
        SpecResolver.resolve(spec, TestSpecs.IDENTITY)
            .pipeline()
            .orElseThrow()
            .stages()
            .get(0)
            .settings();
    assertThat(settings.timeouts().commitRetry()).hasSeconds(7);
    assertThat(settings.batch().global().timeout()).hasMillis(900);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {size: 250}                                                | 250 | 250
          {}                                                         | 100 | 100
          {size: 70, stages: {}}                                     | 70  | 70
          {size: 70, stages: {data_analysis.detector: {size: 5}}}    | 70  | 5
          """)
  void noDefaultOfTheApiWinsOverTheFile(String batch, int size, int ofDetectors)
      throws IOException {
    var document = shipped();
    document.withObject("/environment").set("kafka_transaction_batch", parse(batch));

    assertThat(workerSettings(document))
        .hasSize(10)
        .allSatisfy(
            settings -> {
              var limits = settings.effectiveBatchLimits(BatchLimits.NONE);
              assertThat(limits.size())
                  .isEqualTo(settings.stage().type() == StageType.DETECTOR ? ofDetectors : size);
              assertThat(limits.timeout()).hasMillis(50);
              assertThat(settings.timeouts().maxPollInterval()).hasMinutes(5);
              assertThat(settings.kafka().offsetReset())
                  .isEqualTo(WorkerSettings.OffsetReset.EARLIEST);
            });
  }

  @Test
  void compressionAndTheWindowOfAnInspectorReachTheWorkers() throws IOException {
    var document = shipped();
    document.withObject("/environment/kafka_producer").put("compression_type", "zstd");
    var inspector = document.withObject("/pipeline/data_inspection/0").put("time_type", "s");
    inspector.withObject("/models/0/model_args").put("window_len", 80);

    var settings = workerSettings(document).get(5);

    assertThat(settings.kafka().producerConfig()).containsEntry("compression.type", "zstd");
    assertThat(settings.stage().config().get("models")).asString().contains("windowLen=80");
  }

  private static List<WorkerSettings> workerSettings(JsonNode document) {
    var spec = HamstringConfigConverter.convert(document, "n", "p").resource().get("spec");
    return SpecResolver.resolve(spec, TestSpecs.IDENTITY).pipeline().orElseThrow().stages().stream()
        .map(stage -> stage.settings())
        .toList();
  }

  private static List<String> problems(ConversionResult converted) {
    return SpecResolver.resolve(converted.resource().get("spec"), TestSpecs.IDENTITY).problems();
  }

  private static JsonNode parse(String yaml) throws IOException {
    return YamlReader.readConfig("config.yaml", new ByteArrayInputStream(yaml.getBytes(UTF_8)));
  }

  private static ObjectNode shipped() throws IOException {
    return (ObjectNode) parse(Files.readString(FILES.resolve("shipped.yaml")));
  }

  private static ConversionResult converted() throws IOException {
    return converted("config.yaml");
  }

  private static ConversionResult converted(String file) throws IOException {
    var document = parse(Files.readString(FILES.resolve(file)));
    return HamstringConfigConverter.convert(document, "security", "dns");
  }
}
