package io.hamstring.spring;

import io.hamstring.kafka.ExactlyOnceProcessor;

/**
 * A factory for processor builders that are preconfigured with the application's Kafka connection,
 * metrics and tracing. The resulting processors are started when the application is ready, included
 * in the health endpoint, and closed before other beans.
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
   * Creates a builder for a consumer group. By default, a fatal processor error fails the
   * application's liveness probe. A custom {@code onFailure} listener replaces this behavior.
   *
   * @param group the consumer group ID; partitions are distributed across all instances of the
   *     application
   */
  ExactlyOnceProcessor.Builder forGroup(String group);
}
