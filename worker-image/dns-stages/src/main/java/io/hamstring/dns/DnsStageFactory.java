package io.hamstring.dns;

import static io.hamstring.contract.StageType.ALERTER;
import static io.hamstring.contract.StageType.COLLECTOR;
import static io.hamstring.contract.StageType.CUSTOM;
import static io.hamstring.contract.StageType.DETECTOR;
import static io.hamstring.contract.StageType.INSPECTOR;
import static io.hamstring.contract.StageType.PREFILTER;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SettingProblem;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.dns.alerter.AlertDeliveryProcessor;
import io.hamstring.dns.alerter.AlerterProcessor;
import io.hamstring.dns.alerter.AlerterSettings;
import io.hamstring.dns.collector.CollectorProcessor;
import io.hamstring.dns.detector.DetectorOutputWriter;
import io.hamstring.dns.detector.DetectorSettings;
import io.hamstring.dns.detector.DgaDetectorProcessor;
import io.hamstring.dns.detector.ModelFile;
import io.hamstring.dns.detector.NameModel;
import io.hamstring.dns.detector.NameScorer;
import io.hamstring.dns.detector.TunnelDetectorProcessor;
import io.hamstring.dns.detector.TunnelScorer;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.inspector.InspectorProcessor;
import io.hamstring.dns.logserver.LogserverProcessor;
import io.hamstring.dns.prefilter.PrefilterProcessor;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.StageEnvironment;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the processor of one DNS stage, and collects all problems of its settings. */
final class DnsStageFactory {

  /**
   * The stage types that read batches of log lines. They all read the same format, so a pipeline
   * can omit some of them.
   */
  private static final StageType[] BATCH_READERS = {PREFILTER, INSPECTOR, DETECTOR, CUSTOM};

  // HAMSTRING's names for the detectors of generated names and of DNS tunnels.
  private static final String DGA = "DGADetector";
  private static final String TUNNEL = "DomainatorDetector";

  private final Stage stage;
  private final List<String> topics;
  private final Set<SettingProblem> problems = new LinkedHashSet<>();
  private final ConfigSection config;

  DnsStageFactory(Stage stage) {
    this.stage = stage;
    this.topics = stage.outputTopics(_ -> true);
    this.config = ConfigSection.at("config", stage.config(), problems);
  }

  /**
   * Validates the settings, and returns a function that loads the models and creates the processor.
   */
  Function<StageEnvironment, StageProcessor<?>> checked() {
    var creation = builtIn();
    config.rejectUnknownKeys();
    if (!problems.isEmpty()) {
      throw new InvalidSettingsException(problems);
    }
    return creation;
  }

  private static Function<StageEnvironment, StageProcessor<?>> ready(StageProcessor<?> processor) {
    return _ -> processor;
  }

  private Function<StageEnvironment, StageProcessor<?>> builtIn() {
    return switch (stage.type()) {
      case LOGSERVER -> {
        requireReaders(COLLECTOR, CUSTOM);
        yield ready(LogserverProcessor.of(config, topics));
      }
      case COLLECTOR -> {
        requireReaders(BATCH_READERS);
        yield ready(CollectorProcessor.of(config, topics));
      }
      case PREFILTER -> {
        requireReaders(BATCH_READERS);
        yield ready(PrefilterProcessor.of(config, topics));
      }
      case INSPECTOR -> {
        requireReaders(BATCH_READERS);
        yield ready(InspectorProcessor.of(config, topics));
      }
      case DETECTOR -> detector();
      case ALERTER -> alerter();
      default -> throw new IllegalArgumentException(stage.type().id() + " is not a DNS stage");
    };
  }

  private Function<StageEnvironment, StageProcessor<?>> detector() {
    requireReaders(ALERTER, DETECTOR, CUSTOM);
    var outputs =
        new DetectorOutputWriter(
            stage.topicName(),
            OutputLimits.of(config),
            stage.outputTopics(reader -> reader != DETECTOR),
            stage.outputTopics(reader -> reader == DETECTOR),
            config.flag("reportEnd", true)
                ? stage.outputTopics(reader -> reader == ALERTER)
                : List.of());
    var name = config.choice("detectorClassName", List.of(DGA, TUNNEL), each -> each, DGA);
    var limit =
        name.equals(DGA) ? StateLimit.ofBytes(config) : TunnelDetectorProcessor.limit(config);
    var settings = DetectorSettings.of(config, limit);
    var file = config.has("model") ? ModelFile.of(config.section("model")) : null;
    if (name.equals(DGA)) {
      return _ -> {
        var builtIn = NameModel.load();
        var scorer = file == null ? builtIn : NameScorer.of(file.load(NameScorer.FEATURES));
        return new DgaDetectorProcessor(scorer, builtIn, settings, outputs);
      };
    }
    return _ -> {
      var scorer =
          file == null
              ? new TunnelScorer.EncodedCharacters(NameModel.load())
              : new TunnelScorer.Similarities(file.load(TunnelScorer.SIMILARITIES));
      return new TunnelDetectorProcessor(scorer, settings, outputs);
    };
  }

  private Function<StageEnvironment, StageProcessor<?>> alerter() {
    var settings = AlerterSettings.of(config);
    if (!settings.deliversOutsideKafka()) {
      if (topics.isEmpty()) {
        problems.add(
            new SettingProblem(
                "outputs",
                "an alerter needs an output topic, config.logToFile: true or config.webhook"));
      }
      return ready(AlerterProcessor.of(settings, topics));
    }
    if (!topics.isEmpty()) {
      problems.add(
          new SettingProblem(
              "outputs",
              "an alerter with config.webhook or config.logToFile cannot also write to"
                  + " Kafka; use two stages, as the operator does"));
    }
    return environment ->
        new AlertDeliveryProcessor(settings, environment.clock(), environment.secretsFolder());
  }

  /**
   * Adds a problem if the stage has no output topic, or if an output is read by a stage whose type
   * is not in {@code types}.
   */
  private void requireReaders(StageType... types) {
    var type = stage.type().id();
    var names = Stream.of(types).map(StageType::id).collect(Collectors.joining(" or "));
    if (topics.isEmpty()) {
      problems.add(
          new SettingProblem("outputs", "a " + type + " needs a topic that a " + names + " reads"));
    }
    for (var output : stage.outputs()) {
      if (!List.of(types).contains(output.to())) {
        problems.add(
            new SettingProblem(
                "outputs",
                "a %s writes for a %s, but %s is read by a %s"
                    .formatted(type, names, output.topic(), output.to().id())));
      }
    }
  }
}
