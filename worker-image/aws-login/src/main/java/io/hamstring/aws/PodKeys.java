package io.hamstring.aws;

import java.util.List;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;

/**
 * Fetches the pod's access key ID, secret key and, for a role, session token. Returns only JDK
 * types, because {@link NewestSdk} may load this class with a different class loader than its
 * caller's.
 */
public final class PodKeys implements Supplier<List<String>> {

  private final AwsCredentialsProvider provider =
      DefaultCredentialsProvider.builder()
          .asyncCredentialUpdateEnabled(true)
          // Disable reuse of the last provider. Otherwise a single failure of the token service
          // would switch the process to its node's role permanently.
          .reuseLastProviderEnabled(false)
          .build();

  @Override
  public List<String> get() {
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    // The SDK finds its modules through this loader.
    thread.setContextClassLoader(PodKeys.class.getClassLoader());
    try {
      var keys = provider.resolveCredentials();
      return keys instanceof AwsSessionCredentials session
          ? List.of(keys.accessKeyId(), keys.secretAccessKey(), session.sessionToken())
          : List.of(keys.accessKeyId(), keys.secretAccessKey());
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
