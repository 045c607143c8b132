/**
 * The operator's gateway to Kafka: admin clients, topic and changelog provisioning, and error
 * classification. Start with {@code KafkaCluster}, and then {@code TopicProvisioner}.
 */
package io.hamstring.operator.kafka;
