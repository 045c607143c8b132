package org.example;

import io.hamstring.jdbc.InvalidRecordException;
import io.hamstring.jdbc.JdbcRecordWriter;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.spring.ProcessorBuilders;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import java.io.IOException;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Stores each order in PostgreSQL, and writes a receipt for it to Kafka, both exactly once. */
@SpringBootApplication
public class ShopApplication {

  private static final Logger LOG = LoggerFactory.getLogger(ShopApplication.class);

  private final JsonMapper json;

  ShopApplication(JsonMapper json) {
    this.json = json;
  }

  public static void main(String[] args) {
    SpringApplication.run(ShopApplication.class, args);
  }

  @Bean
  ExactlyOnceProcessor bookings(ProcessorBuilders builders, DataSource dataSource, OrderBook book)
      throws IOException {
    JdbcRecordWriter writer =
        (record, connection) ->
            book.add(
                read(record).orElseThrow(() -> new InvalidRecordException("it is not an order")));
    return builders
        .forGroup("bookings")
        .from("orders")
        .deadLetterTopic("invalid-orders")
        .startBatches(JdbcSink.ofRecords(dataSource, writer).withTransactionPerRecord());
  }

  @Bean
  ExactlyOnceProcessor receipts(ProcessorBuilders builders) throws IOException {
    return builders.forGroup("receipts").from("orders").to("receipts").start(this::sendReceipt);
  }

  private void sendReceipt(InputRecord record, RecordOutput output) {
    var order = read(record).filter(valid -> valid.cents() > 0);
    if (order.isPresent()) {
      LOG.info("sending the receipt for order {}", order.get().id());
      output.send(record.key(), "receipt for order " + order.get().id());
    }
  }

  private Optional<Order> read(InputRecord record) {
    try {
      return Optional.ofNullable(record.text()).map(text -> json.readValue(text, Order.class));
    } catch (JacksonException invalid) {
      return Optional.empty();
    }
  }
}
