package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.plan.BackOffPolicy;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A worker in the test's own process, with its own Kafka user, topics and group. It retries soon
 * after an authorization failure.
 */
final class AclTestWorker implements AutoCloseable {

  /** All permissions that a worker needs. */
  enum Permission {
    READ_GROUP,
    READ_INPUT,
    WRITE_OUTPUT,
    WRITE_TRANSACTIONAL_ID,
    CREDENTIALS
  }

  private static final String PASSWORD = "secret";
  private static final BackOffPolicy SHORT_BACK_OFF =
      new BackOffPolicy(
          Duration.ofMillis(100),
          Duration.ofMillis(500),
          Duration.ofMillis(300),
          Duration.ofMillis(600));

  final String pod;
  private final Permission missingPermission;
  private final TestKafka kafka;
  private final String in;
  private final String out;
  private final WorkerSettings settings;
  private final WorkerThreads workerThreads = new WorkerThreads(1, SHORT_BACK_OFF);
  private final ProcessingLoop processingLoop;
  private CompletableFuture<Void> run = CompletableFuture.completedFuture(null);

  /**
   * Creates a worker without any permissions and does not start it.
   *
   * @param permission the permission that the worker will lack
   */
  AclTestWorker(Permission permission, GroupProtocol protocol, TestKafka kafka, Path folder)
      throws IOException {
    this.missingPermission = permission;
    this.kafka = kafka;
    pod = permission.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + protocol.id();
    in = kafka.createTopic(1);
    out = kafka.createTopic(1);
    settings = settings(protocol);
    Files.writeString(folder.resolve("password"), PASSWORD);
    var restartCounter = RestartCounter.openAndIncrement(folder, Instant.EPOCH);
    var incarnation = TestWorkerSettings.incarnation(pod).withRestart(restartCounter.current());
    processingLoop =
        new ProcessingLoop(
            settings,
            incarnation,
            new KafkaClientFactory(
                settings,
                incarnation,
                restartCounter,
                new SecretFiles(folder),
                new SimpleMeterRegistry(),
                next -> {}),
            new Copy(),
            workerThreads,
            event -> {});
  }

  private WorkerSettings settings(GroupProtocol protocol) {
    return TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in)
        .writingTo(out)
        .builder()
        .security(
            new KafkaSecurity(
                Transport.PLAINTEXT,
                List.of(),
                ClientCredentials.password(Mechanism.SCRAM_SHA_512, pod, "password")))
        .build();
  }

  void start() {
    run = CompletableFuture.runAsync(processingLoop);
  }

  WorkerReport report() {
    return processingLoop.report();
  }

  boolean isRunning() {
    return !run.isDone();
  }

  /** Grants all permissions except the missing one. */
  void grantOtherPermissions() {
    for (var each : Permission.values()) {
      if (each != missingPermission) {
        grant(each);
      }
    }
  }

  /** Grants the missing permission. */
  void grant() {
    grant(missingPermission);
  }

  private void grant(Permission its) {
    if (its == Permission.CREDENTIALS) {
      kafka.setScramPassword(pod, PASSWORD);
    } else {
      kafka.createAcls(List.of(aclBinding(its)));
    }
  }

  /** Revokes that permission again. */
  void revoke() {
    kafka.deleteAcls(List.of(aclBinding(missingPermission)));
  }

  void write(int count) {
    kafka.write(in, 0, IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new));
  }

  /** The ids of the records that the outputs come from. */
  List<String> sources() {
    return kafka.values(out);
  }

  /** Checks that the worker is live, not ready, and names the missing permission. */
  void assertReportsMissingPermission() {
    var report = processingLoop.report();
    assertThat(report.live()).as(pod).isTrue();
    assertThat(report.ready()).as(pod).isFalse();
    assertThat(report.recovery()).as(pod).isNotNull();
    assertThat(report.recovery().cause()).as(pod).isEqualTo(FailureKind.NOT_AUTHORIZED);
    assertThat(report.recovery().detail()).contains(expectedHint()).contains("User:" + pod);
  }

  @Override
  public void close() {
    processingLoop.stop();
    run.orTimeout(60, TimeUnit.SECONDS).join();
    workerThreads.close();
  }

  private String resource(Permission lacking) {
    return switch (lacking) {
      case READ_GROUP -> settings.stage().group();
      case READ_INPUT -> in;
      case WRITE_OUTPUT -> out;
      case WRITE_TRANSACTIONAL_ID -> "hamstring_ns_dns_copy_";
      case CREDENTIALS ->
          throw new IllegalArgumentException("credentials are not a Kafka resource");
    };
  }

  private String expectedHint() {
    return switch (missingPermission) {
      case READ_GROUP -> "grant Read on group " + resource(missingPermission);
      case READ_INPUT -> "grant Read and Describe on topic " + in;
      case WRITE_OUTPUT -> "grant Write and Describe on topic " + out;
      case WRITE_TRANSACTIONAL_ID ->
          "grant Write and Describe on the transactional ids that begin with "
              + resource(missingPermission);
      case CREDENTIALS -> "check the credentials";
    };
  }

  private AclBinding aclBinding(Permission its) {
    return switch (its) {
      case READ_GROUP -> allow(ResourceType.GROUP, PatternType.LITERAL, its, AclOperation.READ);
      case READ_INPUT -> allow(ResourceType.TOPIC, PatternType.LITERAL, its, AclOperation.READ);
      case WRITE_OUTPUT -> allow(ResourceType.TOPIC, PatternType.LITERAL, its, AclOperation.WRITE);
      case WRITE_TRANSACTIONAL_ID ->
          allow(ResourceType.TRANSACTIONAL_ID, PatternType.PREFIXED, its, AclOperation.WRITE);
      case CREDENTIALS ->
          throw new IllegalArgumentException("credentials cannot be granted with an ACL");
    };
  }

  private AclBinding allow(
      ResourceType type, PatternType pattern, Permission its, AclOperation operation) {
    return new AclBinding(
        new ResourcePattern(type, resource(its), pattern),
        new AccessControlEntry("User:" + pod, "*", operation, AclPermissionType.ALLOW));
  }

  /** Outputs the id of each record. */
  private final class Copy implements StageProcessor<Void> {

    @Override
    public Result<Void> process(Batch batch, Void state) {
      var result = new Result.Builder();
      for (var record : batch.records()) {
        result.output(out, null, TestKafka.bytes(record.id()), record);
      }
      return result.build();
    }
  }
}
