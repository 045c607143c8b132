package io.hamstring.operator.stage.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.contract.report.RolloutState;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the rollout ConfigMaps that 0.6.0 wrote for each verdict on a failed record. */
class ReleasedVerdictsTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  @ParameterizedTest
  @ValueSource(strings = {"pending", "open", "excused", "confirmed", "final"})
  void historyAndWorkerEntriesAreWrittenBackUnchanged(String verdict) throws IOException {
    var stored = entriesWith(verdict);

    var history =
        new RolloutConfigMap(stored).history(stored.get("failed"), Instant.EPOCH).orElseThrow();
    var forWorkers = RolloutState.read(entry -> stored.getOrDefault(entry, ""));

    assertThat(JSON.readTree(HistoryJson.write(history)))
        .isEqualTo(JSON.readTree(stored.remove("memory")));
    assertThat(forWorkers.entries()).isEqualTo(stored);
    assertThat(history.trial().recordFailures().isFinal()).isEqualTo(verdict.equals("final"));
  }

  private Map<String, String> entriesWith(String verdict) throws IOException {
    try (var file = getClass().getResourceAsStream("/released/34c5e337/verdicts.yaml")) {
      return new YAMLMapper()
          .readValue(file, new TypeReference<Map<String, Map<String, String>>>() {})
          .get(verdict);
    }
  }
}
