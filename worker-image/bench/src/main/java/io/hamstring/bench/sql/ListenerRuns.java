package io.hamstring.bench.sql;

import static org.awaitility.Awaitility.await;

import io.hamstring.jdbc.JdbcSink;
import io.hamstring.kafka.ExactlyOnceProcessor;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Compares Spring's listener container with Hamstring's JDBC sink. Both copy the backlog by calling
 * the same transactional Spring service for each record.
 */
public record ListenerRuns(SqlRuns runs) {

  /** The rows per second of a container with its default settings. */
  public double listener(String group) {
    var inserts = new TimedInserts(runs.records());
    var service = service(inserts);
    MessageListener<String, String> listener = record -> service.accept(record.value());
    var properties = new ContainerProperties(SqlRuns.TOPIC);
    properties.setGroupId(group);
    properties.setMessageListener(listener);
    Map<String, Object> settings =
        Map.of("bootstrap.servers", runs.broker().servers(), "auto.offset.reset", "earliest");
    var consumers =
        new DefaultKafkaConsumerFactory<>(
            settings, new StringDeserializer(), new StringDeserializer());
    var container = new KafkaMessageListenerContainer<>(consumers, properties);
    container.start();
    return measure(inserts, container::stop);
  }

  /** The rows per second of a sink with a transaction for each record. */
  public double sink(String group) throws IOException {
    var inserts = new TimedInserts(runs.records());
    var service = service(inserts);
    var sink = JdbcSink.ofRecords(runs.pool(), (record, _) -> service.accept(record.text()));
    var processor =
        ExactlyOnceProcessor.builder(runs.broker().servers(), group)
            .from(SqlRuns.TOPIC)
            .stateFolder(runs.folder().resolve(group))
            .startBatches(sink.withTransactionPerRecord());
    return measure(inserts, processor::close);
  }

  private Consumer<String> service(TimedInserts inserts) {
    var jdbc = new JdbcTemplate(runs.pool());
    var transactional = new TransactionTemplate(new JdbcTransactionManager(runs.pool()));
    return value ->
        transactional.executeWithoutResult(
            _ -> inserts.count(jdbc.update("INSERT INTO payments VALUES (?)", value)));
  }

  private double measure(TimedInserts inserts, Runnable stop) {
    try {
      await().atMost(SqlRuns.TIMEOUT).until(inserts::isDone);
    } finally {
      stop.run();
    }
    runs.checkAndEmptyTable();
    return inserts.speed().rowsPerSecond();
  }
}
