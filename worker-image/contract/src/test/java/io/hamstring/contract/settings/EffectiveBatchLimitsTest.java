package io.hamstring.contract.settings;

import static io.hamstring.contract.settings.BatchSettings.BatchLimits.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.EffectiveBatchLimits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectiveBatchLimitsTest {

  private static final String TOPIC = "pipeline-inspector_to_detector-domainator";
  private static final String OTHER = "pipeline-inspector_to_detector-RF-dga_detector";
  private static final String STAGE = "dga-detector";

  /**
   * Each level overrides those after it. Level {@code n} sets {@code n} records and {@code n} ms.
   */
  @ParameterizedTest(name = "of {0}, {1} decides")
  @CsvSource(
      textBlock =
          """
          own environment topic name full short global, config
          environment topic name full short global,     environment
          topic name full short global,                 topics.pipeline-inspector_to_detector-domainator
          name full short global,                       stages.dga-detector
          full short global,                            stages.data_analysis.detector
          short global,                                 stages.detector
          global,                                       global
          own global,                                   config
          own short,                                    config
          environment global,                           environment
          environment name,                             environment
          topic full,                                   topics.pipeline-inspector_to_detector-domainator
          topic short,                                  topics.pipeline-inspector_to_detector-domainator
          topic global,                                 topics.pipeline-inspector_to_detector-domainator
          name short,                                   stages.dga-detector
          name global,                                  stages.dga-detector
          full global,                                  stages.data_analysis.detector
          """)
  void higherLevelsOverrideLowerLevels(String levels, String decides) {
    var limits = new Levels();
    for (var level : levels.split(" ")) {
      limits.give(level, of(number(level), number(level)));
    }

    var effective = limits.resolve();

    int expected = number(levels.split(" ")[0]);
    assertThat(effective)
        .isEqualTo(
            new EffectiveBatchLimits(expected, decides, Duration.ofMillis(expected), decides));
  }

  @ParameterizedTest(name = "size by {0}, timeout by {1}")
  @CsvSource(
      textBlock =
          """
          own,         environment
          environment, own
          environment, topic
          topic,       environment
          topic,       name
          name,        topic
          name,        full
          full,        name
          full,        short
          short,       full
          short,       global
          global,      short
          own,         global
          global,      own
          """)
  void sizeAndTimeoutAreResolvedSeparately(String sizeLevel, String timeoutLevel) {
    var limits = new Levels();
    limits.give(sizeLevel, of(number(sizeLevel), null));
    limits.give(timeoutLevel, of(null, number(timeoutLevel)));

    var effective = limits.resolve();

    assertThat(effective.size()).isEqualTo(number(sizeLevel));
    assertThat(effective.timeout()).isEqualTo(Duration.ofMillis(number(timeoutLevel)));
    assertThat(effective.sizeFrom()).isNotEqualTo(effective.timeoutFrom());
  }

  @Test
  void theSmallestValuesOfAllTopicsApply() {
    var topics = Map.of(TOPIC, of(3, 40), OTHER, of(30, 25));

    var effective = resolve(settings(of(50, 50), Map.of(), topics), List.of(TOPIC, OTHER));

    assertThat(effective)
        .isEqualTo(
            new EffectiveBatchLimits(
                3, "topics." + TOPIC, Duration.ofMillis(25), "topics." + OTHER));
  }

  @Test
  void topicsWithoutAnEntryUseTheStageLimits() {
    var settings =
        settings(of(50, 50), Map.of("detector", of(10, null)), Map.of(TOPIC, of(300, 70)));

    var effective = resolve(settings, List.of(TOPIC, OTHER));

    assertThat(effective)
        .isEqualTo(
            new EffectiveBatchLimits(10, "stages.detector", Duration.ofMillis(50), "global"));
  }

  @Test
  void environmentVariablesOverrideTopicLimits() {
    var topics = Map.of(TOPIC, of(3, 40), OTHER, of(30, 25));

    var effective =
        resolve(
            settings(of(50, 50), Map.of(), topics),
            STAGE,
            StageType.DETECTOR,
            List.of(TOPIC, OTHER),
            of(200, null),
            NONE);

    assertThat(effective)
        .isEqualTo(
            new EffectiveBatchLimits(200, "environment", Duration.ofMillis(25), "topics." + OTHER));
  }

  @Test
  void workersWithoutTopicsUseTheStageLimits() {
    var effective = resolve(BatchSettings.defaults(), List.of());

    assertThat(effective.size()).isEqualTo(10);
    assertThat(effective.timeout()).isEqualTo(Duration.ofMillis(50));
  }

  @Test
  void topicsNeedTheirFullName() {
    var settings = settings(of(50, 50), Map.of(), Map.of("domainator", of(3, 25)));

    assertThat(resolve(settings, List.of(TOPIC)).sizeFrom()).isEqualTo("global");
  }

  @Test
  void ignoresOtherStages() {
    var stages = Map.of("alerter", of(25, 1), "pipeline.alerter", of(26, 2), "other", of(27, 3));

    assertThat(resolve(settings(of(50, 50), stages, Map.of()), List.of(TOPIC)).sizeFrom())
        .isEqualTo("global");
  }

  @Test
  void aTimeoutOfZeroIsAValidValue() {
    var settings = settings(of(50, 50), Map.of("detector", of(null, 0)), Map.of());

    assertThat(resolve(settings, List.of(TOPIC)).timeout()).isZero();
  }

  /** HAMSTRING's defaults: 50 records, 10 for a detector, 25 for an alerter, and 50 ms. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      textBlock =
          """
          LOGSERVER, 50
          COLLECTOR, 50
          PREFILTER, 50
          INSPECTOR, 50
          DETECTOR,  10
          ALERTER,   25
          CUSTOM,    50
          """)
  void usesHamstringsDefaults(StageType type, int size) {
    var effective =
        resolve(BatchSettings.defaults(), "some-stage", type, List.of("some-topic"), NONE, NONE);

    assertThat(effective.size()).isEqualTo(size);
    assertThat(effective.timeout()).isEqualTo(Duration.ofMillis(50));
  }

  @Test
  void resolvesTheExampleOfHamstringsDocumentation() {
    var settings = settings(of(50, 50), BatchSettings.DEFAULT_STAGES, Map.of(TOPIC, of(3, 25)));

    assertThat(resolve(settings, List.of(TOPIC)))
        .isEqualTo(
            new EffectiveBatchLimits(
                3, "topics." + TOPIC, Duration.ofMillis(25), "topics." + TOPIC));
    assertThat(resolve(settings, List.of(OTHER)))
        .isEqualTo(
            new EffectiveBatchLimits(10, "stages.detector", Duration.ofMillis(50), "global"));
    assertThat(resolve(settings, List.of(OTHER, TOPIC)).size()).isEqualTo(3);
  }

  @Test
  void findsKeysThatMatchNoStage() {
    var stages =
        Map.of(
            "detector",
            NONE,
            "data_analysis.detector",
            NONE,
            STAGE,
            NONE,
            "detecter",
            NONE,
            "Alerter",
            NONE);

    assertThat(BatchSettings.unknownStageKeys(stages, List.of(STAGE)))
        .containsExactly("Alerter", "detecter");
  }

  private static EffectiveBatchLimits resolve(BatchSettings settings, List<String> topics) {
    return resolve(settings, STAGE, StageType.DETECTOR, topics, NONE, NONE);
  }

  private static EffectiveBatchLimits resolve(
      BatchSettings settings,
      String stage,
      StageType type,
      List<String> topics,
      BatchLimits environment,
      BatchLimits own) {
    return new WorkerSettingsBuilder()
        .namespace("default")
        .name(stage)
        .type(type)
        .inputs(topics)
        .batch(settings)
        .environmentBatchLimits(environment)
        .build()
        .effectiveBatchLimits(own);
  }

  private static BatchSettings settings(
      BatchLimits global, Map<String, BatchLimits> stages, Map<String, BatchLimits> topics) {
    return new BatchSettings(global, stages, topics, GroupCommit.DEFAULT);
  }

  private static BatchLimits of(Integer size, Integer millis) {
    return new BatchLimits(size, millis == null ? null : Duration.ofMillis(millis));
  }

  // The highest level has the largest number, so that the test fails if the smallest value wins.
  private static int number(String level) {
    return 100
        + List.of("global", "short", "full", "name", "topic", "environment", "own").indexOf(level);
  }

  /** Limits by the level names of the test tables. */
  private static final class Levels {

    private final Map<String, BatchLimits> given = new HashMap<>();

    void give(String level, BatchLimits limits) {
      given.merge(level, limits, BatchLimits::overriddenBy);
    }

    EffectiveBatchLimits resolve() {
      var stages = new HashMap<String, BatchLimits>();
      put(stages, "detector", "short");
      put(stages, "data_analysis.detector", "full");
      put(stages, STAGE, "name");
      var topics = new HashMap<String, BatchLimits>();
      put(topics, TOPIC, "topic");
      return EffectiveBatchLimitsTest.resolve(
          settings(given.getOrDefault("global", NONE), stages, topics),
          STAGE,
          StageType.DETECTOR,
          List.of(TOPIC),
          given.getOrDefault("environment", NONE),
          given.getOrDefault("own", NONE));
    }

    private void put(Map<String, BatchLimits> map, String key, String level) {
      if (given.containsKey(level)) {
        map.put(key, given.get(level));
      }
    }
  }
}
