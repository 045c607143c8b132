/**
 * Resolves a user's spec into a complete, validated {@code Pipeline} or a list of problems, without
 * calling Kubernetes or Kafka. Start with {@code SpecResolver}.
 */
package io.hamstring.operator.spec;
