package org.apache.kafka.clients.admin;

import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.common.utils.Time;

/**
 * Creates admin clients on a given network client, which has its own host resolver. The class is in
 * Kafka's package because Kafka's own method for this is not public.
 */
public final class AdminWithResolver {

  private AdminWithResolver() {}

  public static Admin create(
      AdminClientConfig config, AdminMetadataManager metadata, KafkaClient network) {
    return KafkaAdminClient.createInternal(config, metadata, network, Time.SYSTEM);
  }
}
