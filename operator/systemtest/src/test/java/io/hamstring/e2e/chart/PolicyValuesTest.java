package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.spec.IdentityScope;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.PodRestrictions;
import io.hamstring.operator.spec.TokenFileBinding;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The administrator's limits in the chart's values reach the operator. */
class PolicyValuesTest {

  private static final String VALUES =
      """
      kafka:
        allowedTokenUrls: ["file:///run/unbound"]
        tokenFiles: [{path: /run/token, namespaces: [a], bootstrapServers: ["kafka.b.svc:9093"]}]
        awsMskIam: [{namespaces: [c], bootstrapServers: ["msk.example:9098"]}]
      worker: {restrictions: {enabled: true, allowedImages: [team/*]}}
      """;

  @Test
  void operatorReadsThePolicy() {
    var variables = Chart.variables(Chart.render(VALUES));
    var policy = PipelinePolicy.of(variables);

    assertThat(policy.tokenFiles())
        .containsExactly(
            new TokenFileBinding("/run/token", List.of("a"), List.of("kafka.b.svc:9093")));
    assertThat(policy.awsMskIam())
        .containsExactly(new IdentityScope(List.of("c"), List.of("msk.example:9098")));
    assertThat(policy.pods()).isEqualTo(new PodRestrictions(true, List.of("team/*"), List.of()));
    assertThat(variables.get("JDK_JAVA_OPTIONS"))
        .contains(
            PipelinePolicy.ALLOWED_URLS_PROPERTY + "=file:///run/unbound,file:///run/token",
            "allowed.files=/run/unbound,/run/token");
  }

  @Test
  void nothingIsRestrictedByDefault() {
    assertThat(PipelinePolicy.of(Chart.variables(Chart.render("")))).isEqualTo(PipelinePolicy.NONE);
  }

  @Test
  void budgetsOfWorkersCanBeSwitchedOff() {
    var off = Chart.variables(Chart.render("worker: {disruptionBudgets: false}"));

    assertThat(OperatorSettings.of(off).disruptionBudgets()).isFalse();
    assertThat(OperatorSettings.of(Chart.variables(Chart.render(""))).disruptionBudgets()).isTrue();
  }

  @Test
  void onOpenShiftNoPodNamesAUser() {
    var objects = Chart.render("{openShift: true, test: {bootstrapServers: 'kafka:9092'}}");

    assertThat(objects.toString()).contains("runAsNonRoot").doesNotContain("10001");
    assertThat(Chart.variables(objects)).containsEntry("HAMSTRING_OPENSHIFT", "on");
  }

  @Test
  void notesWarnOnlyAboutUnboundFiles() throws IOException {
    assertThat(Chart.notes(VALUES)).contains("WARNING", "file:///run/unbound");
    assertThat(Chart.notes(VALUES.replace("unbound", "token"))).doesNotContain("WARNING");
  }

  @Test
  void bindingWithoutBrokersIsRefused() {
    assertThatThrownBy(() -> Chart.render("kafka: {tokenFiles: [{path: /a, namespaces: [a]}]}"))
        .hasMessageContaining("bootstrapServers");
    assertThatThrownBy(
            () -> Chart.render("kafka: {awsMskIam: [{namespaces: [a], bootstrapServers: []}]}"))
        .hasMessageContaining("bootstrapServers");
  }
}
