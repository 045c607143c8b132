package io.hamstring.contract.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SaslExtensionsTest {

  @Test
  void extensionsAreQuotedOptionsOfTheLogin() {
    var extensions = Map.of("logicalCluster", "lkc-1", "identityPoolId", "a\" b=\"c");

    assertThat(security(extensions).clientSettings(file -> "").get("sasl.jaas.config"))
        .endsWith(
            " extension_identityPoolId=\"a\\\" b=\\\"c\" extension_logicalCluster=\"lkc-1\";");
  }

  @Test
  void aConfigurationWithoutExtensionsDoesNotChange() {
    assertThat(security(Map.of()).toDocument()).containsOnlyKeys("tls", "mechanism", "token_url");
  }

  private static KafkaSecurity security(Map<String, String> extensions) {
    return new KafkaSecurity(
        Transport.TLS, List.of(), ClientCredentials.tokenFile("/token", extensions));
  }
}
