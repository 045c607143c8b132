package io.hamstring.operator.kafka;

import com.google.common.base.Throwables;
import io.hamstring.contract.TokenFailures;
import io.hamstring.contract.report.LoginFailures;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Explains errors of Kafka's Admin client. Only this class knows their exception types. */
public final class AdminErrorClassifier {

  /** The system property that Kafka names when it refuses the address of a token endpoint. */
  private static final String ALLOWED_TOKEN_URLS = "org.apache.kafka.sasl.oauthbearer.allowed";

  private AdminErrorClassifier() {}

  public static ClusterConnectivity connectivityAfter(Throwable failure) {
    var cause = causeOf(failure);
    if (cause instanceof AuthorizationException) {
      return new ClusterConnectivity(
          ClusterConnectivity.State.NOT_AUTHORIZED, messageOf(cause), ProblemCode.NOT_AUTHORIZED);
    }
    if (cause instanceof AuthenticationException) {
      return withLoginCode(ClusterConnectivity.State.NOT_AUTHORIZED, messageOf(cause));
    }
    return withLoginCode(
        cause instanceof InvalidConfigurationException
            ? ClusterConnectivity.State.MISCONFIGURED
            : ClusterConnectivity.State.UNREACHABLE,
        messageOf(cause));
  }

  /**
   * The connectivity if the client cannot be created. Kafka throws the same exception for invalid
   * settings and for bootstrap host names that do not resolve, which is an outage.
   */
  public static ClusterConnectivity connectivityWithoutClient(RuntimeException failure) {
    var causes = Throwables.getCausalChain(failure);
    var deepest = causes.getLast();
    var refused = causes.stream().anyMatch(AdminErrorClassifier::isInvalidSetting);
    return withLoginCode(
        refused ? ClusterConnectivity.State.MISCONFIGURED : ClusterConnectivity.State.UNREACHABLE,
        messageOf(deepest).contains(ALLOWED_TOKEN_URLS)
            ? "the operator is not allowed to request access tokens from this address; add it"
                + " to kafka.allowedTokenUrls in the values of the operator's chart"
            : (TokenFailures.isFromTokenLogin(deepest) ? TokenFailures.UNUSABLE_TOKEN + ": " : "")
                + messageOf(deepest));
  }

  private static ClusterConnectivity withLoginCode(ClusterConnectivity.State state, String error) {
    return new ClusterConnectivity(state, error, LoginFailures.codeOf(error).orElse(null));
  }

  /** An unreadable certificate or key is an invalid setting, too. It is found in a nested cause. */
  private static boolean isInvalidSetting(Throwable failure) {
    return failure instanceof ConfigException || failure instanceof InvalidConfigurationException;
  }

  public static boolean isNotAuthorized(Throwable failure) {
    var cause = causeOf(failure);
    return cause instanceof AuthorizationException || cause instanceof AuthenticationException;
  }

  /** Whether the cluster rejects the request itself, so that repeating it does not help. */
  public static boolean isRejectedRequest(Throwable failure) {
    var cause = causeOf(failure);
    // The client reports a denied request as an InvalidConfigurationException, too.
    return !isNotAuthorized(cause)
        && (cause instanceof PolicyViolationException
            || cause instanceof InvalidConfigurationException
            || cause instanceof InvalidReplicationFactorException
            || cause instanceof InvalidPartitionsException
            || cause instanceof InvalidRequestException
            || cause instanceof InvalidTopicException);
  }

  /** Whether Kafka gives this answer for each topic if it rejects a request as a whole. */
  static boolean mayConcernAllTopics(Throwable failure) {
    var cause = causeOf(failure);
    return cause instanceof PolicyViolationException
        || cause instanceof InvalidRequestException
        || cause instanceof UnknownServerException;
  }

  /** Whether the brokers lack this request, or the version of it that the call needs. */
  public static boolean isUnsupported(Throwable failure) {
    return causeOf(failure) instanceof UnsupportedVersionException;
  }

  /** Why a call will keep failing; empty if its failure can be temporary. */
  public static Optional<String> refusalOf(Throwable failure, String request, String permission) {
    if (isUnsupported(failure)) {
      return Optional.of("the brokers do not support " + request);
    }
    return isNotAuthorized(failure) || causeOf(failure) instanceof PolicyViolationException
        ? Optional.of("the operator lacks " + permission)
        : Optional.empty();
  }

  static boolean isRefusedReplicationFactor(Throwable failure) {
    return causeOf(failure) instanceof InvalidReplicationFactorException;
  }

  /** The client also repeats a call until its timeout while a leader or coordinator is missing. */
  public static boolean isTimeout(Throwable failure) {
    return causeOf(failure) instanceof org.apache.kafka.common.errors.TimeoutException;
  }

  public static boolean isMissingTopic(Throwable failure) {
    return causeOf(failure) instanceof UnknownTopicOrPartitionException;
  }

  static boolean isExistingTopic(Throwable failure) {
    return causeOf(failure) instanceof TopicExistsException;
  }

  public static boolean isUnknownGroup(Throwable failure) {
    return causeOf(failure) instanceof GroupIdNotFoundException;
  }

  /** Whether the group does not have this member, or does not exist. */
  public static boolean isUnknownMember(Throwable failure) {
    return causeOf(failure) instanceof UnknownMemberIdException || isUnknownGroup(failure);
  }

  public static String messageOf(Throwable failure) {
    var cause = causeOf(failure);
    if (cause instanceof SslAuthenticationException) {
      return withCauses(cause);
    }
    return cause instanceof TimeoutException
        ? MaybeUnknownLong.NO_ANSWER
        : Optional.ofNullable(cause.getMessage())
            .filter(message -> !message.isBlank())
            .orElse(cause.getClass().getSimpleName());
  }

  /** Kafka's message says only that the handshake failed. The JDK's exceptions say why. */
  private static String withCauses(Throwable failure) {
    var text = String.valueOf(failure.getMessage());
    for (var cause = failure.getCause(); cause != null; cause = cause.getCause()) {
      if (cause.getMessage() != null && !text.contains(cause.getMessage())) {
        text += ": " + cause.getMessage();
      }
    }
    return text;
  }

  private static Throwable causeOf(Throwable failure) {
    var isWrapped = failure instanceof ExecutionException || failure instanceof CompletionException;
    return isWrapped && failure.getCause() != null ? failure.getCause() : failure;
  }
}
