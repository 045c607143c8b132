package io.hamstring.spring;

import io.hamstring.kafka.ExactlyOnceProcessor;

/**
 * Gives builders that have the application's Kafka connection, meters and tracing. Their processors
 * start when the application is ready, appear in its health, and close before its other beans.
 *
 * <pre>{@code
 * @Bean
 * ExactlyOnceProcessor invoices(ProcessorBuilders builders) throws IOException {
 *   return builders.forGroup("invoices")
 *       .from("orders")
 *       .to("invoices")
 *       .start((order, output) -> output.send(order.key(), invoiceFor(order.text())));
 * }
 * }</pre>
 */
public interface ProcessorBuilders {

  /**
   * A new builder. Unless it gets another {@code onFailure} listener, a processor that ends with an
   * error breaks the application's liveness.
   *
   * @param group consumer group; all instances of the application share its partitions
   */
  ExactlyOnceProcessor.Builder forGroup(String group);
}
