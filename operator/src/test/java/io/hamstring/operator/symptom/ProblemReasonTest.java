package io.hamstring.operator.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Compares the table of reasons with the chart's alerts. */
class ProblemReasonTest {

  private static final Path ALERTS =
      Path.of(System.getProperty("basedir", "."), "../helm/hamstring-operator/files/alerts.yaml");

  private final JsonNode chart;
  private final Map<String, JsonNode> alerts = new HashMap<>();

  ProblemReasonTest() throws IOException {
    // Jackson's own reader does not resolve aliases.
    var yaml = new Load(LoadSettings.builder().build());
    chart = new ObjectMapper().valueToTree(yaml.loadFromString(Files.readString(ALERTS)));
    for (var row : chart.path("conditions")) {
      alerts.put(row.path("alert").asText(row.path("condition").asText()), row);
    }
  }

  @Test
  void theStatusNamesEachCauseThatSilencesAnAlert() {
    var pairs = new ArrayList<String>();
    for (var cause : chart.path("causes").properties()) {
      var alert = alerts.get(cause.getKey());
      var type = typeOf(alert);
      var silenced =
          texts(cause.getValue().path("explains")).stream()
              .map(alerts::get)
              .filter(other -> isCritical(alert) || !isCritical(other))
              .map(ProblemReasonTest::typeOf)
              .filter(other -> other != type)
              .toList();
      var named = texts((alert.has("reasons") ? alert : cause.getValue()).path("reasons"));
      assertThat(named).isSubsetOf(reasonsOf(type));

      for (var reason : named.isEmpty() ? reasonsOf(type) : named) {
        var active = Map.of(type, ObservedCondition.alert(reason, 1, ""));
        for (var other : silenced) {
          var pair = reason + " explains " + other.id();
          assertThat(SymptomCauses.causeOf(other, active)).as(pair).contains(type);
          pairs.add(pair);
        }
      }
    }
    assertThat(pairs)
        .contains("ForeignMember explains PartitionStalled", "DatabaseBusy explains FallingBehind");
  }

  @Test
  void theStatusAndTheChartAgreeOnWhatExplainsAnOverload() {
    for (var cause : chart.path("causes").properties()) {
      var alert = alerts.get(cause.getKey());
      var type = typeOf(alert);
      var named = texts((alert.has("reasons") ? alert : cause.getValue()).path("reasons"));
      var reason = (named.isEmpty() ? reasonsOf(type) : named).get(0);
      var active = new HashMap<>(active(ProblemReason.TOO_FEW_WORKERS));
      active.put(type, ObservedCondition.alert(reason, 1, ""));

      assertThat(SymptomCauses.causeOf(SymptomType.FALLING_BEHIND, active).isPresent())
          .as(cause.getKey())
          .isEqualTo(
              texts(cause.getValue().path("explains")).contains("FallingBehind")
                  && !cause.getValue().path("singlePartitions").asBoolean());
    }
  }

  @Test
  void theSameReasonsHaveAnAlertOfTheirOwn() {
    assertThat(Stream.of(ProblemReason.values()).map(ProblemReason::id))
        .filteredOn(ProblemReason.Trait.OWN_ALERT::appliesTo)
        .hasSameElementsAs(
            alerts.values().stream().flatMap(row -> texts(row.path("reasons")).stream()).toList());
  }

  @Test
  void eachConditionHasAReason() {
    assertThat(ProblemReason.values())
        .extracting(ProblemReason::type)
        .contains(SymptomType.values());
  }

  @Test
  void aChainOfCausesLeadsToItsBeginning() {
    var active =
        active(
            ProblemReason.FOREIGN_MEMBER,
            ProblemReason.PARTITION_NOT_PROCESSED,
            ProblemReason.NOTHING_PROCESSED);

    assertThat(SymptomCauses.causeOf(SymptomType.FALLING_BEHIND, active))
        .contains(SymptomType.GHOST_MEMBER);
  }

  @Test
  void noReasonExplainsItsOwnCause() {
    var order =
        List.of(
            SymptomType.ABORTS_WHILE_LAG_GROWS,
            SymptomType.WORKERS_NOT_READY,
            SymptomType.INPUT_WITHOUT_OUTPUT,
            SymptomType.PARTITION_STALLED,
            SymptomType.FALLING_BEHIND,
            SymptomType.EVENT_TIME_STALLED);

    for (var reason : ProblemReason.values()) {
      assertThat(SymptomType.values())
          .filteredOn(other -> ProblemReason.explains(reason.type(), reason.id(), other))
          .as("what %s explains", reason)
          .isSubsetOf(order.subList(order.indexOf(reason.type()) + 1, order.size()));
    }
  }

  @Test
  void anUnknownReasonGetsWhatItsConditionsReasonsShare() {
    var reason = "OfALaterRelease";

    assertThat(ProblemReason.endOf(SymptomType.PROCESSOR_UNAVAILABLE, reason))
        .isEqualTo(EndEvidence.AT_WORK);
    assertThat(ProblemReason.endOf(SymptomType.STATE_DEGRADED, reason)).isEqualTo(EndEvidence.RULE);
    assertThat(SymptomCauses.keepsRecordsWaiting(SymptomType.PROCESSOR_UNAVAILABLE, reason))
        .isTrue();
    assertThat(SymptomCauses.keepsRecordsWaiting(SymptomType.STATE_DEGRADED, reason)).isFalse();
  }

  private static Map<SymptomType, ObservedCondition> active(ProblemReason... reasons) {
    return Stream.of(reasons)
        .collect(
            Collectors.toMap(
                ProblemReason::type, one -> ObservedCondition.alert(one, 1, Message.plain(""))));
  }

  private static List<String> reasonsOf(SymptomType type) {
    return Stream.of(ProblemReason.values())
        .filter(one -> one.type() == type)
        .map(ProblemReason::id)
        .toList();
  }

  private static SymptomType typeOf(JsonNode alert) {
    return SymptomType.ofId(alert.path("condition").asText()).orElseThrow();
  }

  private static boolean isCritical(JsonNode alert) {
    return alert.path("severity").asText().equals("critical");
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }
}
