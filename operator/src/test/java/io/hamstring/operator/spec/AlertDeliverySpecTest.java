package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import io.hamstring.operator.spec.SecretKeyReference.Kind;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertDeliverySpecTest {

  private static final String DETECTOR =
      """
      kafka: {bootstrapServers: 'k:9092'}
      stages:
        - {name: found, type: detector, inputs: {topics: [batches]}}
      """;

  private static final String WEBHOOK_TOPIC = "pipeline-alerter_to_alerter-alert-webhook";

  @Test
  void aWebhookAndAFileHaveTheirOwnStagesAndGroups() {
    var stages =
        stages(
            """
              - name: alert
                type: alerter
                replicas: 3
                inputs: {stages: [found]}
                config:
                  quietPeriod: 2h
                  format: ecs
                  logToFile: true
                  logFilePath: /logs/alerts.txt
                  webhook: {url: 'https://siem', authorization: {name: siem, key: header}}
                onPoison: {deadLetterTopic: dlt}
                template:
                  priorityClassName: high
                  volumes: [{name: logs, persistentVolumeClaim: {claimName: logs}}]
                  volumeMounts: [{name: logs, mountPath: /logs}]
            """);

    assertThat(stages)
        .extracting(PipelineStage::name)
        .containsExactly("found", "alert", "alert-file", "alert-webhook");
    var alert = stages.get(1);
    assertThat(alert.outputTopics())
        .containsExactly(
            "pipeline-alerter_to_alerter-alert-file", WEBHOOK_TOPIC, "hamstring_alerts");
    assertThat(alert.settings().stage().config())
        .isEqualTo(Map.of("quietPeriod", "2h", "format", "ecs"));
    assertThat(alert.template().pod().getVolumes()).isEmpty();
    assertThat(alert.template().pod().getPriorityClassName()).isEqualTo("high");
    var file = stages.get(2);
    assertThat(file.outputTopics()).isEmpty();
    assertThat(file.template().worker().getVolumeMounts()).hasSize(1);
    assertThat(file.settings().stage().config())
        .isEqualTo(Map.of("format", "ecs", "logToFile", true, "logFilePath", "/logs/alerts.txt"));
    var webhook = stages.get(3);
    assertThat(webhook.inputTopics()).containsExactly(WEBHOOK_TOPIC);
    assertThat(webhook.group()).isNotEqualTo(alert.group());
    assertThat(webhook.replicaPolicy()).isEqualTo(new ReplicaPolicy.Fixed(1));
    assertThat(webhook.settings().stage().onPoison().deadLetterTopic()).isEqualTo("dlt");
    assertThat(webhook.settings().stage().config())
        .containsEntry(
            "webhook", Map.of("url", "https://siem", "authorizationFile", "webhook-authorization"));
    assertThat(webhook.secretFiles())
        .containsEntry(
            "webhook-authorization",
            new SecretKeyReference(
                "siem",
                "header",
                new SpecField("alert-webhook", "config.webhook.authorization"),
                Content.PASSWORD));
  }

  @Test
  void anAlerterThatReadsAlertsOnlyDeliversThem() {
    var stages =
        stages(
            """
              - {name: alert, type: alerter, inputs: {stages: [found]}}
              - {name: slack, type: alerter, inputs: {stages: [alert]},
                 config: {webhook: {url: {name: slack, key: url}, format: slack}}}
              - {name: siem, type: alerter, inputs: {topics: [hamstring_alerts]},
                 config: {webhook: {url: 'http://siem'}}}
            """);

    assertThat(stages).hasSize(4);
    assertThat(stages.get(1).settings().stage().outputs())
        .extracting(Output::topic)
        .containsExactly("pipeline-alerter_to_alerter-slack", "hamstring_alerts");
    assertThat(stages.get(2).outputTopics()).isEmpty();
    assertThat(stages.get(2).settings().stage().config())
        .containsEntry("webhook", Map.of("urlFile", "webhook-url", "format", "slack"));
    assertThat(stages.get(3).outputTopics()).isEmpty();
  }

  @Test
  void aPasswordInTheSpecIsAProblemWithTheRemedy() {
    var resolution =
        TestSpecs.resolve(
            DETECTOR
                + "  - {name: a, type: alerter, inputs: {topics: [x]},"
                + " config: {webhook: {url: 'http://siem', authorization: Splunk 1234}}}\n");

    assertThat(resolution.problems())
        .containsExactly(
            "spec.stages[1].config.webhook.authorization: does not refer to a Secret key; use"
                + " {name: <Secret>, key: <key in the Secret>}");
  }

  @Test
  void theAuthoritiesOfAWebhookBecomeFiles() {
    var stage =
        stages(
                """
                  - {name: siem, type: alerter, inputs: {stages: [found]}, config: {webhook: {url: 'https://siem',
                     trustedCertificates: [{name: a, key: ca.crt}, {kind: ConfigMap, name: b, key: ca.crt}]}}}
                """)
            .get(2);

    var files = List.of("webhook-trusted-0.crt", "webhook-trusted-1.crt");
    assertThat(stage.settings().stage().config())
        .containsEntry("webhook", Map.of("url", "https://siem", "certificateFiles", files));
    assertThat(files)
        .map(file -> stage.secretFiles().get(file).source())
        .containsExactly(new Source(Kind.SECRET, "a"), new Source(Kind.CONFIG_MAP, "b"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ca.crt",
        "[]",
        "{name: a, key: b}",
        "[{name: a}]",
        "[{kind: Pod, name: a, key: b}]"
      })
  void otherAuthoritiesAreAProblemWithTheRemedy(String certificates) {
    var stage =
        "  - {name: a, type: alerter, inputs: {topics: [x]},"
            + " config: {webhook: {url: 'https://siem', trustedCertificates: %s}}}";

    assertThat(TestSpecs.resolve(DETECTOR + stage.formatted(certificates)).problems())
        .singleElement()
        .asString()
        .startsWith("spec.stages[1].config.webhook.trustedCertificates: is not a list")
        .endsWith("key: ca.crt}]");
  }

  private static List<PipelineStage> stages(String alerters) {
    var resolution = TestSpecs.resolve(DETECTOR + alerters);
    assertThat(resolution.problems()).isEmpty();
    assertThat(resolution.warnings()).isEmpty();
    return resolution.pipeline().orElseThrow().stages();
  }
}
