package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.assertj.core.util.Throwables;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in to real brokers with non-ASCII characters, quotes and line breaks in the credentials. */
@Tag("slow")
class UnusualCredentialsTest {

  private static final String PASSWORD = "hunter2 €ü😀 \"a\" 'b' \\n ; // ${c}\r\nd";

  @TempDir private Path folder;

  @Test
  void plainAcceptsThem() throws Exception {
    // The broker reads its users from a JAAS entry.
    var escaped = "hunter2 €ü😀 \\\"a\\\" 'b' \\\\n ; // ${c}\\r\\nd";
    try (var broker = start(BrokerSecurity.plain(Map.of("jürgen", escaped)))) {
      logIn(broker, Mechanism.PLAIN, "jürgen", PASSWORD);

      assertRefused(broker, Mechanism.PLAIN, "jürgen", PASSWORD + "!");
    }
  }

  @Test
  void scramAcceptsThemExceptForANonAsciiUserName() throws Exception {
    var user = "a \"b\",=\nc";
    try (var broker = start(BrokerSecurity.scramSha512(Map.of("other", "other")));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.internalServers()))) {
      var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
      for (var name : List.of("jürgen", user)) {
        var upsertion = new UserScramCredentialUpsertion(name, info, PASSWORD);
        admin.alterUserScramCredentials(List.of(upsertion)).all().get();
      }
      Awaitility.await()
          .until(() -> admin.describeUserScramCredentials().users().get().contains(user));

      logIn(broker, Mechanism.SCRAM_SHA_512, user, PASSWORD);

      assertRefused(broker, Mechanism.SCRAM_SHA_512, user, PASSWORD + "!");
      assertRefused(broker, Mechanism.SCRAM_SHA_512, "jürgen", PASSWORD);
    }
  }

  private BrokerProcess start(BrokerSecurity security) throws Exception {
    return BrokerProcess.start(BrokerOptions.forTests(folder).with(security));
  }

  private static void assertRefused(
      BrokerProcess broker, Mechanism mechanism, String user, String password) {
    var failure = catchThrowable(() -> logIn(broker, mechanism, user, password));

    assertThat(failure).hasCauseInstanceOf(SaslAuthenticationException.class);
    assertThat(Throwables.getStackTrace(failure)).doesNotContain("hunter2");
  }

  private static void logIn(BrokerProcess broker, Mechanism mechanism, String user, String password)
      throws Exception {
    var credentials = ClientCredentials.password(mechanism, user, "password");
    var security = new KafkaSecurity(Transport.PLAINTEXT, List.of(), credentials);
    var settings = new HashMap<String, Object>(security.clientSettings(file -> password + "\n"));
    settings.put("bootstrap.servers", broker.bootstrapServers());
    try (var admin = Admin.create(settings)) {
      assertThat(admin.describeCluster().nodes().get()).hasSize(1);
    }
  }
}
