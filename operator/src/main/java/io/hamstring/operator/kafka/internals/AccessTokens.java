package io.hamstring.operator.kafka.internals;

import io.hamstring.contract.TokenFailures;
import io.hamstring.operator.runtime.TimeLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever;
import org.apache.kafka.common.security.oauthbearer.JwtRetriever;
import org.apache.kafka.common.security.oauthbearer.JwtRetrieverException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.utils.Utils;

/**
 * Retrieves a Kafka client's OAuth tokens without blocking other clients.
 *
 * <p>Kafka holds a JVM-wide lock while a new client logs in, so this class fetches the first token
 * before the login. Kafka holds the same lock while a closing client waits for a token refresh, so
 * each refresh can be interrupted.
 */
public final class AccessTokens implements JwtRetriever {

  /** The timeout for fetching a token, including retries. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final String FIRST_TOKEN = "hamstring.first.token";

  private final JwtRetriever source = new DefaultJwtRetriever();
  private Object url;
  // The prefetched token; null once the login has used it.
  private Password firstToken;

  /**
   * Fetches the first token. Returns additional client settings that install this class as the
   * token retriever and pass the token to it.
   *
   * @param settings the settings of the Kafka client
   * @param login the client's JAAS configuration
   * @throws JwtRetrieverException if the request for the token fails or times out
   */
  static Map<String, Object> settingsWithFirstToken(
      Map<String, ?> settings, List<AppConfigurationEntry> login) {
    var tokens = new AccessTokens();
    try {
      tokens.configure(settings, OAuthBearerLoginModule.OAUTHBEARER_MECHANISM, login);
      return Map.of(
          SaslConfigs.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS,
          AccessTokens.class,
          FIRST_TOKEN,
          new Password(tokens.retrieve()));
    } finally {
      Utils.closeQuietly(tokens, "source of tokens");
    }
  }

  @Override
  public void configure(
      Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> login) {
    source.configure(settings, mechanism, login);
    url = settings.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
    firstToken = (Password) settings.get(FIRST_TOKEN);
  }

  @Override
  public String retrieve() {
    if (firstToken != null) {
      var token = firstToken.value();
      firstToken = null;
      return token;
    }
    try {
      return TimeLimit.call("access token", TIMEOUT, source::retrieve);
    } catch (TimeoutException late) {
      throw failure("no response within " + TIMEOUT.toSeconds() + " seconds");
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      throw failure("the client is closing");
    } catch (ExecutionException failed) {
      Throwable deepest = failed;
      while (deepest.getCause() != null) {
        deepest = deepest.getCause();
      }
      throw failure(deepest.toString());
    }
  }

  /** Creates an exception without a cause, because the status shows the root cause's message. */
  private JwtRetrieverException failure(String reason) {
    return new JwtRetrieverException(TokenFailures.NO_TOKEN + " from " + url + ": " + reason);
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
