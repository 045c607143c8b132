package io.hamstring.operator.resources;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Explains why the API server refused a write. */
public final class ApiErrors {

  private static final int TOO_MANY_REQUESTS = 429;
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
        || code == 0 && failure.getCause() != null;
  }

  /** The message of the API server, with a remedy if one is known. */
  public static String messageOf(KubernetesClientException failure) {
    var message =
        failure.getStatus() != null && failure.getStatus().getMessage() != null
            ? failure.getStatus().getMessage()
            : String.valueOf(failure.getMessage());
    if (message.contains("field is immutable")) {
      return message + "; delete the resource, and the operator will recreate it";
    }
    return message.contains("exceeded quota") ? message + "; increase the quota" : message;
  }
}
