package io.hamstring.kafka.common;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.TokenFailures;
import io.hamstring.kafka.internals.ErrorCodes;
import io.hamstring.recovery.client.KafkaCallException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionAbortableException;
import org.apache.kafka.common.errors.TransactionAbortedException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnstableOffsetCommitException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * Converts exceptions of the Kafka clients to the recovery core's {@link FailureKind}. The kind
 * depends on the exception classes in the cause chain and on the operation. If an exception is
 * unspecific, such as a timeout, its cause decides.
 */
public final class KafkaErrorClassifier {

  private static final int MAX_DEPTH = 5;

  private static final Pattern MISSING_PARTITION =
      Pattern.compile("Partition \\d+ of topic .* is not present in metadata");

  /** The client keeps only the message of a checksum error. */
  private static final Pattern WRONG_CHECKSUM =
      Pattern.compile("Record (?:batch )?for partition \\S+ at offset (\\d+) is invalid");

  /** A broker also refuses a repeated join, if the answer to the first one was lost. */
  private static final Pattern OWN_INSTANCE_ID =
      Pattern.compile("Static member (\\S+) with instance id .* is owned by \\1 member");

  /** The message of a failed login contains the stack trace of its cause. */
  private static final Pattern STACK_TRACE = Pattern.compile("\\R\\tat .*", Pattern.DOTALL);

  private KafkaErrorClassifier() {}

  /**
   * @throws BrokenLibraryError if new clients would fail in the same way until Java restarts
   */
  public static KafkaCallException toFailedCall(KafkaOperation operation, Throwable failure) {
    for (var cause : causeChain(failure)) {
      // Kafka wraps exceptions that a rebalance listener throws.
      if (cause instanceof KafkaCallException existing) {
        return existing;
      }
    }
    var broken = brokenLibrary(failure);
    if (broken.isPresent()) {
      throw new BrokenLibraryError(broken.get(), failure);
    }
    return new KafkaCallException(kind(operation, failure), detail(operation, failure), failure);
  }

  /** Describes the class that the client could not load, if that is the failure. */
  public static Optional<String> brokenLibrary(Throwable failure) {
    var causes = causeChain(failure);
    if (causes.stream().noneMatch(LinkageError.class::isInstance)) {
      return Optional.empty();
    }
    var name =
        causes.stream()
            .flatMap(cause -> Stream.of(cause.getStackTrace()))
            .filter(frame -> frame.getMethodName().equals("<clinit>"))
            .map(StackTraceElement::getClassName)
            .findFirst()
            .orElse("a class");
    return Optional.of(
        "the Kafka client cannot load %s until Java restarts: %s; zstd and snappy need their native library and a writable folder for temporary files"
            .formatted(name, causes.get(causes.size() - 1)));
  }

  /** What has to be rebuilt after {@code failure}. */
  public static FailureKind kind(KafkaOperation operation, Throwable failure) {
    if (operation == KafkaOperation.ABORT) {
      return FailureKind.PRODUCER_LOST;
    }
    var kind = meaning(failure).orElse(null);
    if (kind == FailureKind.MEMBERSHIP_LOST && !operation.isConsumerOperation) {
      return operation == KafkaOperation.OPEN_PRODUCER
              || operation == KafkaOperation.END_TRANSACTION
          ? FailureKind.TRANSPORT_LOST
          : FailureKind.COMMIT_REFUSED;
    }
    if (kind == FailureKind.PRODUCER_LOST && operation.isConsumerOperation) {
      return FailureKind.TRANSPORT_LOST;
    }
    return kind == null || (kind == FailureKind.OFFSETS_LOST && !operation.isConsumerOperation)
        ? unspecificKind(operation, failure)
        : kind;
  }

  /** The partition that a poll could not read. The client names it only in its message. */
  public static Optional<TopicPartition> partitionOf(
      RuntimeException failure, Set<TopicPartition> assigned) {
    if (failure.getClass() != KafkaException.class || failure.getMessage() == null) {
      return Optional.empty();
    }
    return assigned.stream()
        .filter(
            partition ->
                Pattern.compile(" " + Pattern.quote(partition.toString()) + "( |\\. |$)")
                    .matcher(failure.getMessage())
                    .find())
        .findFirst();
  }

  /** Whether the client or the broker has found a wrong checksum or an invalid record format. */
  public static boolean isCorruption(Throwable failure) {
    return offsetOfWrongChecksum(failure).isPresent()
        || String.valueOf(failure.getMessage()).startsWith("Encountered corrupt message")
        || causeChain(failure).stream()
            .anyMatch(
                cause ->
                    cause instanceof CorruptRecordException
                        || cause instanceof InvalidRecordException);
  }

  /** The first offset of the batch with a wrong checksum, if that is the failure. */
  public static OptionalLong offsetOfWrongChecksum(Throwable failure) {
    return causeChain(failure).stream()
        .map(cause -> WRONG_CHECKSUM.matcher(String.valueOf(cause.getMessage())))
        .filter(Matcher::lookingAt)
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .findFirst();
  }

  /** Whether another thread interrupted the call with {@code wakeup()}. */
  public static boolean isWakeUp(RuntimeException failure) {
    return failure instanceof WakeupException;
  }

  /** Whether the consumer could not get a committed offset because an open transaction has it. */
  public static boolean isUnstableOffset(Throwable failure) {
    return causeChain(failure).stream().anyMatch(UnstableOffsetCommitException.class::isInstance);
  }

  /** Whether a record was not sent because its transaction is being aborted. */
  public static boolean isAbortedTransaction(Throwable failure) {
    return failure instanceof TransactionAbortedException;
  }

  /** Whether a record may be in its partition although its delivery has failed. */
  public static boolean mayBeWritten(Throwable failure) {
    var kind = kind(KafkaOperation.SEND, failure);
    return kind != FailureKind.RECORD_REJECTED
        && kind != FailureKind.COMMIT_REFUSED
        && !isMissingPartition(failure)
        && !isAbortedTransaction(failure)
        && !(failure instanceof TopicAuthorizationException)
        // The neighbours of a rejected record, in its batch and in the following ones.
        && !String.valueOf(failure.getMessage()).startsWith("Failed to append record because")
        && !(failure instanceof OutOfOrderSequenceException);
  }

  public static boolean isUnknownTransactionalId(Throwable failure) {
    return failure instanceof TransactionalIdNotFoundException;
  }

  /**
   * Whether the origin of the failure is a broker's final answer. The client also uses {@link
   * TransactionAbortableException} to wrap a timeout, so only the innermost cause counts.
   */
  public static boolean isRefusal(Throwable failure) {
    var causes = causeChain(failure);
    var origin = causes.get(causes.size() - 1);
    return origin instanceof ApiException && !(origin instanceof RetriableException);
  }

  /** Whether the failure is a timeout without a more specific cause. */
  public static boolean isTimeout(Throwable failure) {
    return failure instanceof TimeoutException && meaning(failure).isEmpty();
  }

  /**
   * Whether the topic of a record does not have the record's partition. The client waits for the
   * partition, because it may be new.
   */
  static boolean isMissingPartition(Throwable failure) {
    return failure instanceof TimeoutException
        && MISSING_PARTITION.matcher(String.valueOf(failure.getMessage())).lookingAt();
  }

  /** Whether the brokers lack a request, or the version of it that a call needs. */
  public static boolean isUnsupported(Throwable failure) {
    return causeChain(failure).stream().anyMatch(UnsupportedVersionException.class::isInstance);
  }

  /** Whether the group or the member to be removed does not exist. */
  public static boolean isUnknownMemberOrGroup(Throwable failure) {
    return causeChain(failure).stream()
        .anyMatch(
            f -> f instanceof UnknownMemberIdException || f instanceof GroupIdNotFoundException);
  }

  public static boolean isNotAuthorized(Throwable failure) {
    return causeChain(failure).stream().anyMatch(AuthorizationException.class::isInstance);
  }

  /** The topics that the failure names as not authorized. */
  public static Set<String> unauthorizedTopics(Throwable failure) {
    return failure instanceof TopicAuthorizationException denied
        ? denied.unauthorizedTopics()
        : Set.of();
  }

  /** Whether a topic is missing or may not be described. */
  public static boolean isMissingOrForbiddenTopic(Throwable failure) {
    return causeChain(failure).stream()
        .anyMatch(
            f ->
                f instanceof UnknownTopicOrPartitionException
                    || f instanceof InvalidTopicException
                    || f instanceof TopicAuthorizationException);
  }

  /**
   * Whether the failure of a serde may come from its own requests, and so says nothing about the
   * bytes.
   */
  public static boolean mayBeOfSchemaRegistry(Throwable failure) {
    return causeChain(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof ApiException
                    || cause instanceof ConfigException
                    || cause.getClass() == IOException.class
                    || cause.getClass().getSimpleName().equals("RestClientException"));
  }

  /** Describes the operation and its failure with the client's own messages. */
  public static String detail(KafkaOperation operation, Throwable failure) {
    var text = new StringBuilder(operation.description);
    if (isMissingAccessToken(failure)) {
      text.append(": ").append(TokenFailures.NO_TOKEN);
    } else if (causeChain(failure).stream().anyMatch(TokenFailures::isFromTokenLogin)) {
      text.append(": ").append(TokenFailures.UNUSABLE_TOKEN);
    }
    var lastMessage = "";
    for (var cause : causeChain(failure)) {
      var message = STACK_TRACE.matcher(String.valueOf(cause.getMessage())).replaceFirst("");
      if (!lastMessage.contains(message)) {
        text.append(": ").append(cause.getClass().getSimpleName()).append(": ").append(message);
        lastMessage = message;
      }
    }
    return text.toString();
  }

  /** Only the stack trace in its message says which kind of login has failed. */
  private static boolean isMissingAccessToken(Throwable failure) {
    return causeChain(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof LoginException
                    && String.valueOf(cause.getMessage()).contains("JwtRetriever"));
  }

  /**
   * Classifies a failure that only says that the operation did not work. If a transaction can only
   * be aborted, the client says so, or throws a plain KafkaException with a cause. After any other
   * failure of a commit, the broker may have committed.
   */
  private static FailureKind unspecificKind(KafkaOperation operation, Throwable failure) {
    boolean notCommitted =
        failure instanceof TransactionAbortableException
            || (failure.getClass() == KafkaException.class && failure.getCause() != null);
    return operation == KafkaOperation.COMMIT && !notCommitted
        ? FailureKind.COMMIT_IN_DOUBT
        : FailureKind.TRANSPORT_LOST;
  }

  /** What the first specific exception of the cause chain means, if there is one. */
  private static Optional<FailureKind> meaning(Throwable failure) {
    return causeChain(failure).stream()
        .map(KafkaErrorClassifier::ownMeaning)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** Null if the exception says only that the operation failed. */
  private static FailureKind ownMeaning(Throwable failure) {
    // Two failures of the client (4.4.0) can only be recognized by their message: unresolvable
    // broker names and a repeated join.
    var message = String.valueOf(failure.getMessage());
    if (failure instanceof ConfigException && message.startsWith("No resolvable bootstrap urls")) {
      return null;
    }
    if (OWN_INSTANCE_ID.matcher(message).lookingAt()) {
      return FailureKind.MEMBERSHIP_LOST;
    }
    var meaning = ErrorCodes.meaningOf(failure);
    return meaning == null ? meaningWithoutErrorCode(failure) : meaning;
  }

  /** Most of these come from the client itself. Subclasses are checked before superclasses. */
  private static FailureKind meaningWithoutErrorCode(Throwable failure) {
    if (failure instanceof CommitFailedException) {
      return FailureKind.MEMBERSHIP_LOST;
    }
    if (failure instanceof IllegalStateException) {
      // A producer throws it after a fatal error.
      return FailureKind.PRODUCER_LOST;
    }
    if (failure instanceof SerializationException) {
      return FailureKind.RECORD_REJECTED;
    }
    if (failure instanceof InvalidOffsetException
        || failure instanceof org.apache.kafka.common.errors.InvalidOffsetException) {
      return FailureKind.OFFSETS_LOST;
    }
    if (failure instanceof AuthenticationException || failure instanceof AuthorizationException) {
      return FailureKind.NOT_AUTHORIZED;
    }
    return failure instanceof ConfigException || failure instanceof InvalidConfigurationException
        ? FailureKind.MISCONFIGURED
        : null;
  }

  /** The failure itself, followed by its causes. */
  public static List<Throwable> causeChain(Throwable failure) {
    var chain = new ArrayList<Throwable>();
    for (var cause = failure; cause != null && chain.size() < MAX_DEPTH; cause = cause.getCause()) {
      chain.add(cause);
    }
    return chain;
  }
}
