package io.hamstring.e2e.managed;

import static io.hamstring.e2e.managed.IsolatedCluster.patiently;
import static io.hamstring.e2e.managed.IsolatedCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The steps of {@link ManagedKafkaTest}. They run in the project's folder, inside the cluster. */
final class ManagedKafkaMain {

  private static final String OPERATOR = "hamstring-operator";
  private static final String OPERATOR_LOG = "kubectl -n hamstring logs deployment/" + OPERATOR;
  private static final String IAM =
      "bootstrapServers: '%s', authentication: {type: aws-msk-iam}, tls: {trustedCertificates: [{name: ca, key: ca.crt}]}"
          .formatted(NodeBrokers.ADDRESS);

  private ManagedKafkaMain() {}

  /** Expects a folder for the brokers. */
  public static void main(String[] arguments) throws IOException {
    IsolatedCluster.requireNoRouteOut();
    try (var tokens = new TokenService()) {
      installOperator(tokens);
      var pod = tokens.podSettings("env", "volumes", "volumeMounts");
      try (var broker = NodeBrokers.startOldest(Path.of(arguments[0], "oldest"))) {
        anotherLoginOnTheOldestKafkaLoadsNoSdk(pod);
        broker.kill();
      }
      try (var broker = NodeBrokers.startMsk(Path.of(arguments[0], "msk"))) {
        iamLastsThroughNewLoginsAndAKill(new AlerterPipeline("iam", IAM, pod), tokens, broker);
        aWrongKeyIsReported();
      }
    } finally {
      printEvidence();
    }
  }

  private static void printEvidence() throws IOException {
    var script = "kubectl get events; %s; kubectl get pods -o name | xargs -n 1 kubectl logs";
    new ProcessBuilder("sh", "-c", "(" + script.formatted(OPERATOR_LOG) + ") | grep -v ' source: '")
        .inheritIO()
        .start()
        .onExit()
        .join();
  }

  private static void installOperator(TokenService tokens) throws IOException {
    tokens.trustedAccounts.add(OPERATOR);
    run(
        "helm install hamstring helm/hamstring-operator -n hamstring --create-namespace --wait -f -",
        """
        {image: {registry: docker.io/library}, rbac: {secrets: {default: [user, ca]}},
          kafka: {awsMskIam: [{namespaces: [default], bootstrapServers: ["%s"]}]}, %s}
        """
            .formatted(
                NodeBrokers.ADDRESS,
                tokens.podSettings("extraEnv", "extraVolumes", "extraVolumeMounts")));
  }

  private static void anotherLoginOnTheOldestKafkaLoadsNoSdk(String pod) throws IOException {
    var kafka =
        "bootstrapServers: '%s', groupProtocol: classic, authentication: {type: scram-sha-512, username: user, passwordSecret: {name: user, key: password}}";
    var pipeline = new AlerterPipeline("scram", kafka.formatted(NodeBrokers.ADDRESS), pod);
    var unlisted =
        new AlerterPipeline(
            "unlisted", IAM.replace(IamLoginServer.HOST, IsolatedCluster.NODE), pod);
    unlisted.awaitCondition("SpecValid=False", "kafka.awsMskIam");
    pipeline.awaitCondition("Ready=True", "");
    pipeline.awaitCondition("Healthy=True", "");
    pipeline.surviveAKill();

    assertThat(List.of(pipeline.log(), run(OPERATOR_LOG)))
        .map(ManagedKafkaMain::hasLoadedTheSdk)
        .containsOnly(false);
    unlisted.delete();
    pipeline.delete();
  }

  private static void iamLastsThroughNewLoginsAndAKill(
      AlerterPipeline pipeline, TokenService tokens, BrokerProcess broker) throws IOException {
    pipeline.awaitCondition("NotAuthorized=True", "give the pod's ServiceAccount an IAM role");
    tokens.trustedAccounts.add("iam-workers");
    pipeline.awaitCondition("Ready=True", "");
    pipeline.send();
    var operator = run("kubectl -n hamstring get pods -o jsonpath={.items[0].status.podIP}");
    for (var address : List.of(operator, pipeline.ofPod(".status.podIP"))) {
      var again =
          Pattern.compile("Successfully re-authenticated with .*" + Pattern.quote(address) + "\\b");
      patiently()
          .alias(again.pattern())
          .until(() -> again.matcher(Files.readString(broker.log())).find());
    }
    pipeline.send();
    pipeline.awaitEachResultOnce();
    pipeline.surviveAKill();

    assertThat(tokens.served)
        .as("one request of each process")
        .containsExactly(OPERATOR, "iam-workers", "iam-workers");
    assertThat(List.of(pipeline.log(), run(OPERATOR_LOG)))
        .map(ManagedKafkaMain::hasLoadedTheSdk)
        .containsOnly(true);
  }

  private static void aWrongKeyIsReported() throws IOException {
    var keys =
        "env: [{name: AWS_EC2_METADATA_DISABLED, value: 'true'}, {name: AWS_ACCESS_KEY_ID, value: dummy}, {name: AWS_SECRET_ACCESS_KEY, value: wrong}]";
    new AlerterPipeline("wrong", IAM, keys)
        .awaitCondition("NotAuthorized=True", "the signature does not match");
  }

  private static boolean hasLoadedTheSdk(String log) {
    assertThat(log.contains("SaslClientAuthenticator source: "))
        .as("the log names classes")
        .isTrue();
    return log.contains("software.amazon.");
  }
}
