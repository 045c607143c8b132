package io.hamstring.operator.stage.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.hamstring.contract.report.Verdict;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.VersionState;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Opens a rollout ConfigMap in which a released operator has stopped retrying a version. */
class ReleasedFinalFailureTest {

  private static final YAMLMapper YAML = new YAMLMapper();
  private static final String PROVEN = "8a4c8d1e8bb1c0a4";
  private static final String FAILED = "ac120453069a2307";

  @Test
  void theFailureStaysFinalAndKeepsItsEvidence() throws IOException {
    var memory = configMap().history(FAILED, Instant.EPOCH).orElseThrow();

    assertThat(memory.state()).isEqualTo(VersionState.ROLLED_BACK);
    assertThat(memory.proven()).isEqualTo(PROVEN);
    assertThat(memory.trial().version()).isEqualTo(FAILED);
    assertThat(memory.trial().rolledBackAt()).isNotNull();
    var failures = memory.trial().recordFailures();
    assertThat(failures.isFinal()).isTrue();
    assertThat(failures.confirmed()).isEqualTo(2);
    assertThat(failures.verdict()).isEqualTo(Verdict.CONFIRMED);
    assertThat(failures.offsets()).containsExactly(entry("in-0", 12L));
    assertThat(memory.failures())
        .extracting(RolloutHistory.Failure::reason)
        .containsExactly("the new worker p-a-new fails at offset 12 of in-0: HTTP 500");
  }

  @Test
  void theHistoryIsWrittenWithAllTheFieldsThatTheReleaseReads() throws IOException {
    var stored = configMap().entries().get("memory");

    var written = YAML.readTree(HistoryJson.write(HistoryJson.read(stored).orElseThrow()));

    ((ObjectNode) written.at("/trial/recordFailures")).remove("verdict");
    assertThat(written).isEqualTo(YAML.readTree(stored));
  }

  @Test
  void fieldsThatTheReleaseLacksAreStoredOnceTheyAreUsed() throws IOException {
    var stored = YAML.readTree(configMap().entries().get("memory"));
    ((ObjectNode) stored.at("/trial/baseline")).putArray("undecided").add("in-0@12");
    ((ObjectNode) stored.at("/failures/0")).put("isRejection", true);

    var written = HistoryJson.write(HistoryJson.read(stored.toString()).orElseThrow());

    var history = HistoryJson.read(written).orElseThrow();
    assertThat(history.trial().baseline().undecided()).containsExactly("in-0@12");
    assertThat(history.failures().getFirst().isRejection()).isTrue();
  }

  private RolloutConfigMap configMap() throws IOException {
    try (var file = getClass().getResourceAsStream("/released/ec9e55dd/final-failure.yaml")) {
      var stored =
          YAML.readerFor(JsonNode.class).<JsonNode>readValues(file).readAll().stream()
              .filter(object -> object.at("/metadata/name").asText().equals("p-a.rollout"))
              .findFirst()
              .orElseThrow();
      return new RolloutConfigMap(YAML.treeToValue(stored, ConfigMap.class).getData());
    }
  }
}
