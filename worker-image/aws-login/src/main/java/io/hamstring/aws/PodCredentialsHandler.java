package io.hamstring.aws;

import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.msk.auth.iam.IAMClientCallbackHandler;
import software.amazon.msk.auth.iam.internals.AWSCredentialsCallback;

/**
 * Gives all Kafka clients of a process the same AWS credentials. AWS's own handler fetches them for
 * each client, so each recovery would wait for AWS's token service.
 */
public final class PodCredentialsHandler extends IAMClientCallbackHandler {

  private static final Logger LOG = LoggerFactory.getLogger(PodCredentialsHandler.class);

  private static final AwsCredentialsProvider CREDENTIALS =
      DefaultCredentialsProvider.builder()
          .asyncCredentialUpdateEnabled(true)
          // Otherwise one failure of the token service leaves the process with its node's role.
          .reuseLastProviderEnabled(false)
          .build();

  @Override
  public void configure(
      Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> login) {
    // Only the environment chooses the identity.
  }

  @Override
  protected void handleCallback(AWSCredentialsCallback callback) throws SaslException {
    try {
      callback.setAwsCredentials(CREDENTIALS.resolveCredentials());
    } catch (SdkException missing) {
      // The reason names each source that was tried, which is too long for a condition.
      LOG.warn("cannot get AWS credentials: {}", missing.getMessage());
      throw new SaslException(
          "there are no AWS credentials; give the pod's ServiceAccount an IAM role");
    }
  }

  @Override
  public void close() {
    // Other clients still use the credentials.
  }
}
