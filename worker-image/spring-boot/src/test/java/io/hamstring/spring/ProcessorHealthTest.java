package io.hamstring.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.stage.RecordProcessor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Runs processors against a broker that they reach only with the application's SSL bundle. */
@Tag("slow")
class ProcessorHealthTest {

  @TempDir Path folder;

  @Test
  void aWaitKeepsTheLivenessAndAFatalErrorBreaksIt() throws Exception {
    var certificates = BrokerCertificates.in(folder.resolve("certificates"));
    var options =
        BrokerOptions.forTests(folder.resolve("kafka")).with(BrokerSecurity.tls(certificates));
    try (var kafka = BrokerProcess.start(options);
        var context =
            SpringApplication.run(
                Shop.class,
                "--spring.kafka.bootstrap-servers=" + kafka.bootstrapServers(),
                "--spring.kafka.security.protocol=SSL",
                "--spring.kafka.ssl.bundle=kafka",
                "--spring.ssl.bundle.pem.kafka.truststore.certificate="
                    + certificates.authority().toUri())) {
      writeOneOrder(kafka);
      var availability = context.getBean(ApplicationAvailability.class);

      var answer = new CompletableFuture<Void>();
      start(context, "slow", (record, output) -> answer.join());

      start(context, "waits", (record, output) -> output.reject("it has no customer"));
      awaitHealth(context, "waits", "WAITING", "orders-0 at offset 0", "it has no customer");
      assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);

      start(
          context,
          "fails",
          (record, output) -> {
            throw new InternalError("it is broken");
          });
      awaitHealth(context, "fails", "DOWN", "it is broken");
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> availability.getLivenessState() == LivenessState.BROKEN);
      assertThat(live(context, "fails")).isZero();

      start(context, "fails", (record, output) -> {});
      awaitHealth(context, "fails", "UP", "orders-0");
      assertThat(live(context, "fails")).isOne();

      awaitHealth(
          context, "slow", "UP", "offset 0 of orders-0 has run for", "ProcessorHealthTest.");
      answer.complete(null);
    }
  }

  private void start(ApplicationContext context, String group, RecordProcessor processor)
      throws IOException {
    context
        .getBean(ProcessorBuilders.class)
        .forGroup(group)
        .from("orders")
        .clientProperties(Map.of("max.poll.records", "10"))
        .stateFolder(folder.resolve(group))
        .start(processor);
  }

  private static void awaitHealth(ApplicationContext context, String group, String... parts) {
    var entry = (HealthIndicator) context.getBean(ProcessorHealth.class).getContributor(group);
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() -> assertThat(entry.health().toString()).contains(parts));
  }

  private static double live(ApplicationContext context, String group) {
    var meters = context.getBean(MeterRegistry.class);
    return meters.get("hamstring.worker.live").tag("stage", group).gauge().value();
  }

  private static void writeOneOrder(BrokerProcess kafka) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", kafka.internalServers());
    try (var admin = Admin.create(settings);
        var producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
      producer.send(new ProducerRecord<>("orders", "order")).get();
    }
  }

  @ImportAutoConfiguration({
    HamstringAutoConfiguration.class,
    KafkaAutoConfiguration.class,
    SslAutoConfiguration.class,
    ApplicationAvailabilityAutoConfiguration.class
  })
  static class Shop {

    @Bean
    MeterRegistry meters() {
      return new SimpleMeterRegistry();
    }
  }
}
