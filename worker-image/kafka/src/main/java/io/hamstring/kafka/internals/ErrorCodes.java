package io.hamstring.kafka.internals;

import io.hamstring.contract.FailureKind;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;

/** Classifies exceptions by the error codes of Kafka's protocol. */
public final class ErrorCodes {
  private ErrorCodes() {}

  /** Classifies a failure. Returns null if it has no error code, or only a generic one. */
  public static FailureKind meaningOf(Throwable failure) {
    // For this error code, the producer throws a plain KafkaException that keeps only the message.
    if (failure.getClass() == KafkaException.class
        && String.valueOf(failure.getMessage())
            .contains(Errors.INVALID_TRANSACTION_TIMEOUT.message())) {
      return FailureKind.MISCONFIGURED;
    }
    return meaningOf(Errors.forException(failure));
  }

  private static FailureKind meaningOf(Errors error) {
    return switch (error) {
      case UNKNOWN_MEMBER_ID,
          ILLEGAL_GENERATION,
          STALE_MEMBER_EPOCH,
          FENCED_MEMBER_EPOCH,
          REBALANCE_IN_PROGRESS ->
          FailureKind.MEMBERSHIP_LOST;
      case FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID -> FailureKind.INSTANCE_FENCED;
      case INCONSISTENT_GROUP_PROTOCOL -> FailureKind.ASSIGNOR_REFUSED;
      case PRODUCER_FENCED,
          INVALID_PRODUCER_EPOCH,
          INVALID_PRODUCER_ID_MAPPING,
          UNKNOWN_PRODUCER_ID,
          INVALID_TXN_STATE,
          OUT_OF_ORDER_SEQUENCE_NUMBER,
          DUPLICATE_SEQUENCE_NUMBER,
          TRANSACTION_COORDINATOR_FENCED,
          TRANSACTIONAL_ID_NOT_FOUND ->
          FailureKind.PRODUCER_LOST;
      case MESSAGE_TOO_LARGE, INVALID_RECORD, INVALID_TIMESTAMP -> FailureKind.RECORD_REJECTED;
      case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID ->
          FailureKind.TOPIC_MISSING;
      case OFFSET_OUT_OF_RANGE, OFFSET_MOVED_TO_TIERED_STORAGE -> FailureKind.OFFSETS_LOST;
      case CLUSTER_AUTHORIZATION_FAILED,
          GROUP_AUTHORIZATION_FAILED,
          TOPIC_AUTHORIZATION_FAILED,
          TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
          SASL_AUTHENTICATION_FAILED,
          SECURITY_DISABLED,
          UNACCEPTABLE_CREDENTIAL,
          DELEGATION_TOKEN_AUTHORIZATION_FAILED,
          DELEGATION_TOKEN_AUTH_DISABLED,
          DELEGATION_TOKEN_EXPIRED,
          DELEGATION_TOKEN_NOT_FOUND,
          DELEGATION_TOKEN_OWNER_MISMATCH,
          DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
          INVALID_PRINCIPAL_TYPE,
          PRINCIPAL_DESERIALIZATION_FAILURE ->
          FailureKind.NOT_AUTHORIZED;
      case GROUP_MAX_SIZE_REACHED,
          ILLEGAL_SASL_STATE,
          UNSUPPORTED_SASL_MECHANISM,
          INVALID_COMMIT_OFFSET_SIZE,
          OFFSET_METADATA_TOO_LARGE,
          INVALID_FETCH_SIZE,
          INVALID_GROUP_ID,
          INVALID_REGULAR_EXPRESSION,
          INVALID_REPLICATION_FACTOR,
          INVALID_REQUEST,
          INVALID_REQUIRED_ACKS,
          INVALID_SESSION_TIMEOUT,
          INVALID_TOPIC_EXCEPTION,
          INVALID_TRANSACTION_TIMEOUT,
          POLICY_VIOLATION,
          RECORD_LIST_TOO_LARGE,
          UNSUPPORTED_ASSIGNOR,
          UNSUPPORTED_COMPRESSION_TYPE,
          UNSUPPORTED_FOR_MESSAGE_FORMAT,
          UNSUPPORTED_VERSION ->
          FailureKind.MISCONFIGURED;
      default -> null;
    };
  }
}
