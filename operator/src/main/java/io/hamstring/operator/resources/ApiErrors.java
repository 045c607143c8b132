package io.hamstring.operator.resources;

import com.fasterxml.jackson.core.JacksonException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.http.HttpTimeoutException;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Explains why a request to the API server failed. */
public final class ApiErrors {

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int MAX_CAUSES = 20;
  private static final String INVALID_APPLY_ERROR = "failed to create typed patch object";

  private ApiErrors() {}

  /**
   * Whether the same write may succeed soon: after a conflict, an overload, a server error, or no
   * answer. An API server also answers 500 if an apply has an unknown field or a duplicate name;
   * that never succeeds.
   */
  public static boolean isTransient(KubernetesClientException failure) {
    var code = failure.getCode();
    return code == HttpURLConnection.HTTP_CONFLICT
        || code == TOO_MANY_REQUESTS
        || code >= HttpURLConnection.HTTP_INTERNAL_ERROR
            && !messageOf(failure).contains(INVALID_APPLY_ERROR)
        || code <= 0
            && (isTimeout(failure)
                || hasCause(failure, IOException.class)
                    && !hasCause(failure, JacksonException.class));
  }

  /** The message of the API server, with a remedy if one is known, or why there was no response. */
  public static String messageOf(KubernetesClientException failure) {
    var message =
        failure.getStatus() != null && failure.getStatus().getMessage() != null
            ? failure.getStatus().getMessage()
            : withoutStatus(failure);
    if (message.contains("field is immutable")) {
      return message + "; delete the resource, and the operator will recreate it";
    }
    return message.contains("exceeded quota") ? message + "; increase the quota" : message;
  }

  /** The client's own message is null or lacks the cause. */
  private static String withoutStatus(KubernetesClientException failure) {
    if (isTimeout(failure)) {
      return "the request to the API server timed out";
    }
    if (hasCause(failure, ConnectException.class)) {
      return "cannot connect to the API server";
    }
    var root = causes(failure).toList().getLast();
    return root instanceof KubernetesClientException && root.getMessage() != null
        ? root.getMessage()
        : "the request to the API server failed: " + root;
  }

  /** Whether the client stopped waiting for the response. */
  public static boolean isTimeout(KubernetesClientException failure) {
    return hasCause(failure, TimeoutException.class)
        || hasCause(failure, HttpTimeoutException.class);
  }

  private static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
    return causes(failure).anyMatch(type::isInstance);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
