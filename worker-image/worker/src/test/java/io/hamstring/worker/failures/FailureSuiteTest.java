package io.hamstring.worker.failures;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.PostgresServer;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Runs each of the {@link FailureCases} against each {@link StageKind}, with a real broker, Python
 * and PostgreSQL. The cases mostly wait, so they run side by side. {@code
 * -Dhamstring.failures='outage: SQL'} selects some by a regular expression.
 */
@ExtendWith(SharedKafkaExtension.class)
class FailureSuiteTest {

  private static final Pattern SELECTED =
      Pattern.compile(System.getProperty("hamstring.failures", ""));
  private static final int AT_ONCE = Integer.getInteger("hamstring.failures.atOnce", 16);
  private static final EnumSet<StageKind> BATCHES = EnumSet.of(StageKind.PYTHON_BATCHES);

  @TempDir private Path folder;
  private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
  private StageRun.Servers servers;
  private TestKafka ownKafka;

  @Tag("slow")
  @TestFactory
  List<DynamicTest> eachKindOfStageFollowsTheRuleForFailures(TestKafka kafka) throws IOException {
    connect(kafka);
    return start(FailureCases.ALL, EnumSet.complementOf(BATCHES));
  }

  @Tag("nightly")
  @TestFactory
  List<DynamicTest> batchesInPythonFollowTheRuleForFailures(TestKafka kafka) throws IOException {
    connect(kafka);
    return start(FailureCases.ALL, BATCHES);
  }

  @Tag("nightly")
  @TestFactory
  List<DynamicTest> everydayFailuresCostNoGoodRecordWithFewOrManyPartitions() throws IOException {
    ownKafka =
        TestKafka.start(
            TestKafka.brokerOptions(folder.resolve("broker"))
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true"));
    connect(ownKafka);
    return start(
        Stream.of(12, 1).map(EverydayFailures::all).flatMap(List::stream).toList(),
        EnumSet.complementOf(BATCHES));
  }

  private void connect(TestKafka kafka) throws IOException {
    Map<String, Object> client = Map.of("bootstrap.servers", kafka.broker().bootstrapServers());
    servers =
        new StageRun.Servers(
            kafka,
            Admin.create(client),
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer()),
            PostgresServer.programs().isPresent() ? new Database() : null);
  }

  private List<DynamicTest> start(List<FailureCases.Case> cases, Set<StageKind> kinds) {
    var tests = new ArrayList<DynamicTest>();
    for (var failure : cases) {
      for (var kind : kinds) {
        var name = failure.name() + ": " + kind;
        if (failure.kinds().test(kind) && SELECTED.matcher(name).find()) {
          var run = threads.submit(() -> run(failure, kind));
          tests.add(DynamicTest.dynamicTest(name, () -> join(name, run)));
        }
      }
    }
    return tests;
  }

  private Void run(FailureCases.Case failure, StageKind kind) throws Exception {
    assumeTrue(kind != StageKind.SQL || servers.database() != null, "there is no PostgreSQL");
    var run =
        new StageRun(servers, kind, failure.settings(), Files.createTempDirectory(folder, ""));
    try {
      failure.steps().run(run);
    } finally {
      run.close();
    }
    return null;
  }

  /** Summaries of the build show only a dynamic test's number and the first line of its error. */
  private static void join(String name, Future<Void> run) throws InterruptedException {
    try {
      run.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof TestAbortedException skipped) {
        throw skipped;
      }
      var message = String.valueOf(failed.getCause().getMessage()).replaceAll("\\s+", " ");
      throw new AssertionError(name + ": " + message, failed.getCause());
    }
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
    servers.producer().close();
    servers.admin().close();
    if (servers.database() != null) {
      servers.database().close();
    }
    if (ownKafka != null) {
      ownKafka.close();
    }
  }
}
