package io.hamstring.aws;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.msk.auth.iam.IAMClientCallbackHandler;
import software.amazon.msk.auth.iam.internals.AWSCredentialsCallback;

/**
 * Gives all Kafka clients of a process the same AWS credentials. AWS's own handler fetches them for
 * each client, so each recovery would wait for AWS's token service.
 */
public final class PodCredentialsHandler extends IAMClientCallbackHandler {

  private static final Logger LOG = LoggerFactory.getLogger(PodCredentialsHandler.class);

  @SuppressWarnings("unchecked") // Supplier is a JDK type, so it works across class loaders.
  private static final Supplier<List<String>> KEYS =
      (Supplier<List<String>>) NewestSdk.newInstance(PodKeys.class);

  @Override
  public void configure(
      Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> login) {
    // The JAAS options are ignored, because only the pod's environment determines the identity.
  }

  @Override
  protected void handleCallback(AWSCredentialsCallback callback) throws SaslException {
    try {
      var keys = KEYS.get();
      callback.setAwsCredentials(
          keys.size() == 2
              ? AwsBasicCredentials.create(keys.getFirst(), keys.get(1))
              : AwsSessionCredentials.create(keys.getFirst(), keys.get(1), keys.get(2)));
    } catch (RuntimeException missing) {
      // Only log the details, which list every credential source tried and are too long for a
      // status condition.
      LOG.warn("cannot get AWS credentials: {}", missing.getMessage());
      throw new SaslException(
          "there are no AWS credentials; give the pod's ServiceAccount an IAM role");
    }
  }

  @Override
  public void close() {
    // Keep the shared credentials, because other Kafka clients still use them.
  }
}
