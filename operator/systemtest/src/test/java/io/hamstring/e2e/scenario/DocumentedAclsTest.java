package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.ClickHouseServer;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.runtime.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a pipeline with only the ACLs of the security page, on a broker with an authorizer. */
@Tag("nightly")
class DocumentedAclsTest {

  private static final String PASSWORD = "secret";

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: dns}
      spec:
        kafka:
          bootstrapServers: "%s"
          topics: {partitions: 1, replicationFactor: 1}
          authentication: {type: scram-sha-512, username: dns, passwordSecret: {name: dns, key: password}}
        monitoring:
          clickhouse: {url: "%s", database: acls, username: default, passwordSecret: {name: dns, key: password}}
        stages:
          - name: alerter
            type: alerter
            inputs: {topics: [pipeline-detector_to_alerter-generic]}
            onPoison: {deadLetterTopic: dead-letters-dns}
          - {name: logserver, type: logserver, outputs: {topics: [pipeline-lines]}}
      """;

  @Test
  void theyCoverChangelogsDeadLettersAndMonitoring(@TempDir Path folder) throws Exception {
    try (var cluster = start(folder);
        var sink = new ClickHouseServer(folder.resolve("clickhouse"), PASSWORD);
        var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      sink.start();
      var acls = documentedAcls();
      var optional = acls.stream().filter(acl -> acl.toString().contains("CLUSTER")).toList();
      acls.removeAll(optional);
      admin.createAcls(acls).all().get();
      var secret = new SecretBuilder().withNewMetadata().withName("dns").endMetadata();
      secret.withStringData(Map.of("password", PASSWORD));
      cluster.create("kafka", cluster.client().getKubernetesSerialization().asJson(secret.build()));
      cluster.create("kafka", PIPELINE.formatted(cluster.broker().bootstrapServers(), sink.url()));
      var patiently = await().atMost(Duration.ofMinutes(2)).ignoreExceptions();

      patiently.untilAsserted(() -> assertHealthy(status(cluster)));
      assertThat(status(cluster).stages.get(0).unavailableFeatures)
          .singleElement()
          .asString()
          .endsWith("the operator lacks DescribeConfigs on the cluster");

      admin.createAcls(optional).all().get();
      send(cluster, "hamstring_input-dns", "a line");
      send(cluster, "pipeline-detector_to_alerter-generic", "no finding");

      patiently.until(() -> sink.query("SELECT count() FROM acls.server_logs").equals("1"));
      patiently.untilAsserted(
          () ->
              assertThat(status(cluster).stages)
                  .allSatisfy(stage -> assertThat(stage.unavailableFeatures).isNull())
                  .allSatisfy(stage -> assertThat(stage.lag).isZero()));
      assertThat(admin.listTopics().names().get())
          .contains("dead-letters-dns")
          .anyMatch(topic -> topic.contains("-changelog-"));
      assertThat(status(cluster).conditions)
          .filteredOn(one -> List.of("NotAuthorized", "StateDegraded").contains(one.type))
          .extracting(one -> one.status)
          .containsExactly("False", "False");
    }
  }

  private static LocalCluster start(Path folder) throws IOException {
    return LocalCluster.start(
        folder,
        KubeletSettings.of(folder.resolve("pods"), LocalCluster.workerCommand(List.of())),
        BrokerSecurity.scramSha512(Map.of("dns", PASSWORD)).withAcls(),
        operator -> operator);
  }

  private static HamstringPipelineStatus status(LocalCluster cluster) {
    var pipelines = cluster.client().resources(HamstringPipeline.class);
    return pipelines.inNamespace("kafka").withName("dns").get().getStatus();
  }

  private static void assertHealthy(HamstringPipelineStatus status) {
    assertThat(status.conditions)
        .filteredOn(one -> one.status.equals("True"))
        .extracting(one -> one.type + ": " + one.message)
        .anyMatch(text -> text.startsWith("Healthy"));
  }

  private static void send(LocalCluster cluster, String topic, String value) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, value)).get();
    }
  }

  private static List<AclBinding> documentedAcls() throws IOException {
    var acls = new ArrayList<AclBinding>();
    for (var line : Files.readAllLines(Path.of("../../operator/docs/managed-kafka.md"))) {
      if (line.strip().startsWith("- {resource:")) {
        var rule = new YAMLMapper().readTree(line.strip()).get(0);
        for (var name : rule.get("operations")) {
          var operation = AclOperation.fromString(constant(name));
          acls.add(
              new AclBinding(
                  pattern(rule.get("resource")),
                  new AccessControlEntry("User:dns", "*", operation, AclPermissionType.ALLOW)));
        }
      }
    }
    return acls;
  }

  private static String constant(JsonNode camelCase) {
    return camelCase.asText().replaceAll("([a-z])([A-Z])", "$1_$2");
  }

  private static ResourcePattern pattern(JsonNode resource) {
    return new ResourcePattern(
        ResourceType.fromString(constant(resource.get("type"))),
        resource.path("name").asText(Resource.CLUSTER_NAME),
        resource.has("patternType") ? PatternType.PREFIXED : PatternType.LITERAL);
  }
}
