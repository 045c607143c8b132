package io.hamstring.kafka.internals;

import org.apache.kafka.common.protocol.ApiMessage;

/** Sends requests of Kafka's protocol to one broker. */
@FunctionalInterface
interface RequestSender {
  /**
   * Sends a request and waits for the response, using the newest of these versions that the broker
   * supports.
   */
  ApiMessage send(ApiMessage request, int oldestVersion, int newestVersion);
}
