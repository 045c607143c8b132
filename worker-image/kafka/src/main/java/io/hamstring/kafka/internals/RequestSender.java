package io.hamstring.kafka.internals;

import org.apache.kafka.common.protocol.ApiMessage;

/** Sends requests of Kafka's protocol to one broker. */
@FunctionalInterface
interface RequestSender {
  /** Waits for the response. It uses the newest of these versions that the broker accepts. */
  ApiMessage send(ApiMessage request, int oldestVersion, int newestVersion);
}
