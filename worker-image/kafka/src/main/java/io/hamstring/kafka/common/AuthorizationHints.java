package io.hamstring.kafka.common;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LoginRefusedException;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;

/**
 * Adds to an authorization failure which ACL is missing. Kafka's own messages do not name the
 * transactional id, and some do not name the group.
 *
 * @param user the worker's Kafka principal
 * @param transactionalIdPrefix the common prefix of all transactional ids of the stage
 */
public record AuthorizationHints(String user, String group, String transactionalIdPrefix) {

  public static AuthorizationHints of(WorkerSettings settings, Incarnation incarnation) {
    var username = settings.kafka().security().credentials().username();
    var id = incarnation.transactionalId();
    return new AuthorizationHints(
        username == null || username.isEmpty() ? "the worker's user" : "User:" + username,
        settings.stage().group(),
        id.substring(0, id.indexOf("_" + incarnation.pod() + "_") + 1));
  }

  /** Converts a Kafka exception. The message of an authorization failure names the missing ACL. */
  public KafkaCallException toFailedCall(KafkaOperation operation, Throwable failure) {
    var classified = KafkaErrorClassifier.toFailedCall(operation, failure);
    boolean isNew = classified.getCause() == failure;
    if (classified.kind() != FailureKind.NOT_AUTHORIZED || !isNew) {
      return classified;
    }
    var detail =
        classified.getMessage() + hint(operation, failure).map(text -> "; " + text).orElse("");
    return KafkaErrorClassifier.causeChain(failure).stream()
            .anyMatch(AuthenticationException.class::isInstance)
        ? new LoginRefusedException(detail, failure)
        : new KafkaCallException(classified.kind(), detail, failure);
  }

  /** The failure of a worker that is not allowed to write to {@code topics}. */
  public KafkaCallException topicsNotWritable(Set<String> topics) {
    return toFailedCall(KafkaOperation.OPEN_PRODUCER, new TopicAuthorizationException(topics));
  }

  public static boolean isTopicAuthorizationFailure(Throwable failure) {
    return failure instanceof TopicAuthorizationException;
  }

  private Optional<String> hint(KafkaOperation operation, Throwable failure) {
    return KafkaErrorClassifier.causeChain(failure).stream()
        .flatMap(cause -> hintFor(operation, cause).stream())
        .findFirst();
  }

  private Optional<String> hintFor(KafkaOperation operation, Throwable error) {
    if (error instanceof GroupAuthorizationException) {
      return Optional.of("grant Read on group " + group + " to " + user);
    }
    if (error instanceof TransactionalIdAuthorizationException) {
      return Optional.of(
          "grant Write and Describe on the transactional ids that begin with "
              + transactionalIdPrefix
              + " to "
              + user);
    }
    if (error instanceof TopicAuthorizationException topics) {
      return Optional.of(
          "grant "
              + (operation.isConsumerOperation ? "Read" : "Write")
              + " and Describe on "
              + topicNames(topics.unauthorizedTopics())
              + " to "
              + user);
    }
    if (error instanceof SslAuthenticationException) {
      return Optional.of("check the certificates and the TLS settings");
    }
    if (error instanceof UnsupportedSaslMechanismException
        || error instanceof IllegalSaslStateException) {
      return Optional.of("check which SASL mechanisms the listener offers");
    }
    return error instanceof AuthenticationException
        ? Optional.of("check the credentials of " + user)
        : Optional.empty();
  }

  private static String topicNames(Set<String> topics) {
    return topics.isEmpty() ? "the topic" : "topic " + String.join(", ", topics);
  }
}
