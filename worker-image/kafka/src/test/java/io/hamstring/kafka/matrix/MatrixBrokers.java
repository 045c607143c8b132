package io.hamstring.kafka.matrix;

import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TwoBrokers;
import io.hamstring.kafka.matrix.MatrixCase.Release;
import io.hamstring.kafka.matrix.MatrixCase.Setup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The brokers that all cases of one release share. */
final class MatrixBrokers implements AutoCloseable {
  private static final String USER = "copy";

  final TwoBrokers two;
  private final BrokerSecurity security;

  MatrixBrokers(Release release, boolean isSecured, Path folder) {
    security =
        isSecured
            ? BrokerSecurity.scramSha512(Map.of(USER, "secret"))
                .withTls(BrokerCertificates.in(folder.resolve("certificates")))
                .withAcls()
            : BrokerSecurity.NONE;
    two =
        new TwoBrokers(
            TestKafka.ofRelease(BrokerOptions.forTests(folder), release.folder).with(security));
  }

  BrokerRelay relay(Setup setup, FaultyNetwork network, Executor threads) throws IOException {
    if (setup == Setup.SECURED) {
      return new BrokerRelay(two.cluster.bootstrapServers(), tls(), network, threads);
    }
    var servers = two.cluster.nodes().stream().map(BrokerProcess::internalServers).toList();
    return new BrokerRelay(String.join(",", servers), null, network, threads);
  }

  /** The relay shows the brokers' own certificate. */
  private SSLContext tls() {
    var settings = new HashMap<>(security.clientSettings(USER));
    settings.put("bootstrap.servers", two.servers());
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.keystore.location", security.certificates().broker().keyStore().toString());
    try (var engines = new DefaultSslEngineFactory()) {
      engines.configure(new AdminClientConfig(settings).values());
      return engines.sslContext();
    }
  }

  /** Grants only what the manual asks for, and returns the settings for the login. */
  Map<String, String> admit(String group, String input, String output) {
    two.kafka.createAcls(
        List.of(
            allow(AclOperation.READ, ResourceType.TOPIC, input),
            allow(AclOperation.WRITE, ResourceType.TOPIC, output),
            allow(AclOperation.READ, ResourceType.GROUP, group),
            allow(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, "hamstring_library_")));
    return security.clientSettings(USER);
  }

  private static AclBinding allow(AclOperation operation, ResourceType type, String prefix) {
    return new AclBinding(
        new ResourcePattern(type, prefix, PatternType.PREFIXED),
        new AccessControlEntry("User:" + USER, "*", operation, AclPermissionType.ALLOW));
  }

  @Override
  public void close() {
    two.close();
  }
}
