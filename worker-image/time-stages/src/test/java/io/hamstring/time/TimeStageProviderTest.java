package io.hamstring.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SettingProblem;
import io.hamstring.support.TestStageSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeStageProviderTest {

  @Test
  void theWorkerFindsBothStages() {
    assertThat(TestStageSettings.processor(StageType.REPARTITION, Map.of()))
        .isInstanceOf(RepartitionProcessor.class);
    assertThat(
            TestStageSettings.processor(StageType.SORT, Map.of("lateness", "0s", "late", "reject")))
        .isInstanceOf(SortProcessor.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SORT        | {"late": "reject"}                              | config.lateness: is required; set the longest time
          SORT        | {"lateness": "30s"}                             | config.late: is required; set reject to leave late records out of the results, or forward
          SORT        | {"lateness": 30, "late": "reject"}              | config.lateness: '30' is not a valid duration
          SORT        | {"lateness": "-1s", "late": "reject"}           | config.lateness: '-1s' is not a valid duration
          SORT        | {"lateness": "1s", "late": "drop"}              | config.late: must be one of reject, forward, was 'drop'
          SORT        | {"lateness": "1s", "late": "reject", "key": 1}  | config.key: is unknown; known keys are late, lateness
          REPARTITION | {"key": "orderId"}                              | config.key: must be a JSON pointer, such as /orderId
          REPARTITION | {"key": ""}                                     | config.key: must be a JSON pointer
          REPARTITION | {"timestamp": "/a~b"}                           | config.timestamp: must be a JSON pointer, was '/a~b'; write ~0
          REPARTITION | {"key": {"in": "/id"}}                          | config.key: must be a string
          REPARTITION | {"time": "/at"}                                 | config.time: is unknown; known keys are key, timestamp, topics
          REPARTITION | {"topics": ["in"]}                              | config.topics: must be a mapping
          REPARTITION | {"topics": {"in": "/id"}}                       | config.topics.in: must be a mapping
          REPARTITION | {"topics": {"in": {"keys": "/id"}}}             | config.topics.in.keys: is unknown
          REPARTITION | {"topics": {"other": {"key": "/id"}}}           | config.topics.other: is not an input topic of this stage; use one of in
          """)
  void aBadSettingIsNamedWithItsRemedy(StageType type, String json, String problem)
      throws Exception {
    var config = new ObjectMapper().readValue(json, new TypeReference<Map<String, Object>>() {});
    var stage = TestStageSettings.of(type, null, config).stage();

    var invalid =
        catchThrowableOfType(
            InvalidSettingsException.class, () -> new TimeStageProvider().check(stage));

    assertThat(invalid.settingProblems())
        .extracting(SettingProblem::message)
        .singleElement()
        .asString()
        .startsWith(problem);
  }
}
