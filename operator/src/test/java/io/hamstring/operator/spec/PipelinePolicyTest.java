package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The administrator's limits for token files and pods. */
class PipelinePolicyTest {

  private static final PipelinePolicy POLICY =
      PipelinePolicy.of(
          Map.of(
              "HAMSTRING_TOKEN_FILES",
              """
              [{"path": "/run/token", "namespaces": ["security"],
                "bootstrapServers": ["a.shared.svc:9093", "b.shared.svc:9093"]},
               {"path": "/run/token", "namespaces": ["mail"], "bootstrapServers": ["c.example:9093"]}]
              """,
              "HAMSTRING_AWS_MSK_IAM",
              """
              [{"namespaces": ["security"], "bootstrapServers": ["a.example:9098", "b.example:9098"]},
               {"namespaces": ["mail"], "bootstrapServers": ["c.example:9098"]}]
              """,
              "HAMSTRING_WORKER_RESTRICTIONS",
              """
              {"enabled": true, "allowedImages": ["team/*", "tool:1"],
               "allowedServiceAccounts": ["security/reader", "mail/admin", "common"]}
              """));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          security | a.shared.svc:9093                    | /run/token   | true
          security | B.shared.svc:9093, a.shared.svc:9093 | /run/token   | true
          mail     | c.example:9093                       | /run/token   | true
          other    | any.example:1                        | /run/unbound | true
          mail     | a.shared.svc:9093                    | /run/token   | false
          other    | a.shared.svc:9093                    | /run/token   | false
          security | a.shared.svc:9094                    | /run/token   | false
          security | a.shared.svc.example:9093            | /run/token   | false
          security | a.shared.svc:9093,any.example:1      | /run/token   | false
          """)
  void boundTokenGoesOnlyToItsBrokersForItsNamespaces(
      String namespace, String brokers, String file, boolean isAllowed) {
    var login = "authentication: {type: oauthbearer, tokenFile: " + file + "}";
    for (var section : List.of(login, "admin: {" + login + "}")) {
      var spec = TestSpecs.GOOD.replace("'kafka:9092'", "'" + brokers + "', " + section);

      var checked =
          POLICY.check(
              SpecResolver.resolve(TestSpecs.tree(spec), new PipelineIdentity(namespace, "p", "")));

      assertThat(checked.pipeline().isPresent()).isEqualTo(isAllowed);
      assertThat(checked.problems()).allMatch(problem -> problem.contains("kafka.tokenFiles"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          security | B.example:9098, a.example:9098 | true
          mail     | c.example:9098                 | true
          mail     | a.example:9098                 | false
          security | a.example:9099                 | false
          security | a.example:9098,any.example:1   | false
          security | a.shared.svc:9093              | false
          """)
  void operatorUsesItsAwsIdentityOnlyWhereItIsListed(
      String namespace, String brokers, boolean isAllowed) {
    var login = "authentication: {type: aws-msk-iam}";
    for (var section : List.of(login, "admin: {" + login + "}")) {
      var spec = TestSpecs.GOOD.replace("'kafka:9092'", "'" + brokers + "', tls: {}, " + section);
      var valid =
          SpecResolver.resolve(TestSpecs.tree(spec), new PipelineIdentity(namespace, "p", ""));

      assertThat(POLICY.check(valid).pipeline().isPresent()).isEqualTo(isAllowed);
      assertThat(PipelinePolicy.NONE.check(valid).message()).contains("kafka.awsMskIam", namespace);
      assertThat(POLICY.allowsKafkaAccess(valid.pipeline().orElseThrow())).isEqualTo(isAllowed);
    }
  }

  @Test
  void onlyUnboundFilesCauseAWarning() {
    assertThat(POLICY.warnings("https://login.example/token,file:///run/token, file:///run/other"))
        .singleElement()
        .asString()
        .contains("file:///run/other", "kafka.tokenFiles");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /template/image               | teams/a:1                        | image 'teams/a:1'
          /template/containers          | [{name: c, image: 'tool:10'}]    | image 'tool:10'
          /template/initContainers      | [{name: c, image: other}]        | image 'other'
          /stages/0/processor/container | {image: other}                   | image 'other'
          /stages/0/template            | {serviceAccountName: admin}      | serviceAccountName 'admin'
          /template/volumes             | [{name: v, hostPath: {path: /a}}] | hostPath in volume 'v'
          /template/volumes             | [{name: v, nfs: {path: /a}}]     | nfs in volume 'v'
          /template/securityContext     | {privileged: true}               | securityContext.privileged
          /template/securityContext     | {capabilities: {}}               | securityContext.capabilities
          /template/podSecurityContext  | {runAsUser: 0}                   | podSecurityContext.runAsUser
          /template/containers          | [{name: c, ports: [{hostPort: 1}]}] | a hostPort
          /serviceAccount/annotations   | {role: admin}                    | annotations
          """)
  void restrictedSettingIsRefusedOnlyWithRestrictions(
      String pointer, String value, String setting) {
    var resolution = TestSpecs.with(pointer, value);

    assertThat(PipelinePolicy.of(Map.of()).check(resolution).pipeline()).isPresent();
    assertThat(POLICY.check(resolution).pipeline()).isEmpty();
    assertThat(POLICY.check(resolution).message())
        .contains("sets " + setting, "worker.restrictions");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{image: 'team/a:1', serviceAccountName: reader}",
        "{containers: [{name: c, image: 'tool:1'}], serviceAccountName: common}",
        "{volumes: [{name: v, emptyDir: {}}], podSecurityContext: {runAsUser: 7, fsGroup: 7}}"
      })
  void allowedSettingsPass(String template) {
    assertThat(POLICY.check(TestSpecs.with("/template", template)).problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{"path": "/a"}]                                                     | namespaces
          [{"path": "/a", "namespaces": ["a"], "bootstrapServers": ["kafka:1"]}] | fully qualified host name
          tokens                                                               | 'tokens'
          """)
  void invalidBindingIsRefusedByName(String json, String reason) {
    assertThatThrownBy(() -> PipelinePolicy.of(Map.of("HAMSTRING_TOKEN_FILES", json)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("HAMSTRING_TOKEN_FILES", reason);
  }
}
