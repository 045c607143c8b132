package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.ChainSpecs;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import io.hamstring.operator.telemetry.TopicProblem;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The topics of a sorted chain on a broker whose defaults replace and limit timestamps. */
@Tag("slow")
class SortedChainTopicsTest {

  private static final long OLD_TIMESTAMP = 1_000;

  @Test
  void newTopicsFitTheChainAndExistingOnesAreReported(@TempDir Path folder) throws Exception {
    var options =
        BrokerOptions.forTests(folder)
            .with("log.message.timestamp.type", "LogAppendTime")
            .with("log.message.timestamp.before.max.ms", "60000");
    var store = new TelemetryStore();
    try (var broker = BrokerProcess.start(options);
        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        var producer =
            new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
        var poller =
            new TelemetryPoller(
                store,
                new NameIndex(),
                (_, _, _) -> Claim.NONE,
                _ -> List.of(),
                _ -> {},
                Clock.systemUTC(),
                Duration.ofSeconds(1))) {
      var narrow = topic("narrow", 2).configs(Map.of("message.timestamp.type", "CreateTime"));
      admin.createTopics(List.of(topic("in", 5), narrow, topic("stamped", 5))).all().get();
      var spec =
          "kafka: {bootstrapServers: '%s', topics: {partitions: 2}}\nstages: [%s]"
              .formatted(
                  broker.bootstrapServers(),
                  ChainSpecs.sort(
                      "sorted",
                      "inputs: {topics: [in]}, outputs: {topics: [new, narrow, stamped]}"));
      var pipeline = TestSpecs.resolve(spec).pipeline().orElseThrow();
      var config = PipelinePollConfig.of(pipeline, true, Duration.ofMinutes(10));

      poller.watch(config);

      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .untilAsserted(
              () -> {
                var problems =
                    store.of(config.key().stage("sorted")).orElseThrow().latest().topicProblems();
                assertThat(problems).containsOnlyKeys("narrow", "stamped");
                assertThat(problems.values())
                    .allMatch(problem -> problem.kind() == TopicProblem.Kind.UNFIT_FOR_SORTING);
                assertThat(problems.get("narrow").detail()).contains("has 2 partitions", "all 5");
                assertThat(problems.get("stamped").detail()).contains("LogAppendTime");
              });
      var written = producer.send(new ProducerRecord<>("new", 4, OLD_TIMESTAMP, "k", "v")).get();
      assertThat(written.timestamp()).isEqualTo(OLD_TIMESTAMP);
    }
  }

  private static NewTopic topic(String name, int partitions) {
    return new NewTopic(name, partitions, (short) 1);
  }
}
