package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.operator.HamstringOperator;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A first start on a real broker that denies the operator's requests. No worker runs. */
@Tag("nightly")
class MissingAclTest {

  private static final String PASSWORD = "secret";

  @Test
  void firstStartReportsTheDenialAndRequiresNoOptionalPermission(@TempDir Path folder)
      throws Exception {
    var security = BrokerSecurity.plain(Map.of("dns", PASSWORD)).withAcls();
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder).with(security));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.internalServers()));
        var api = new MockApiServer();
        var _ = HamstringOperator.start(api.client, MockApiServer.settings())) {
      admin.createTopics(List.of(new NewTopic("in", 1, (short) 1))).all().get();
      var encoded = Base64.getEncoder().encodeToString(PASSWORD.getBytes(StandardCharsets.UTF_8));
      var secret = new SecretBuilder().withNewMetadata().withName("dns").endMetadata();
      api.client
          .secrets()
          .inNamespace(MockApiServer.NAMESPACE)
          .resource(secret.withData(Map.of("password", encoded)).build())
          .create();
      var eventually = await().atMost(Duration.ofSeconds(60)).ignoreExceptions();

      api.apply(
          "p",
          """
          kafka:
            bootstrapServers: '%s'
            authentication: {type: plain, username: dns, passwordSecret: {name: dns, key: password}}
          stages: [{name: a, type: alerter, inputs: {topics: [in]}}]
          """
              .formatted(broker.bootstrapServers()));

      eventually.untilAsserted(
          () -> assertThat(api.condition("p", "Ready")).isEqualTo("False NotAuthorized"));
      assertThat(api.condition("p", "NotAuthorized")).isEqualTo("True OperatorNotAuthorized");
      assertThat(api.full("p", "Ready").message).contains("grant the permission");
      assertThat(api.deployment("p-a")).isNull();

      var read =
          new AccessControlEntry("User:dns", "*", AclOperation.READ, AclPermissionType.ALLOW);
      var acls =
          Stream.of(ResourceType.TOPIC, ResourceType.GROUP)
              .map(
                  type ->
                      new AclBinding(new ResourcePattern(type, "*", PatternType.LITERAL), read));
      admin.createAcls(acls.toList()).all().get();

      eventually.untilAsserted(() -> assertThat(api.deployment("p-a")).isNotNull());
    }
  }
}
