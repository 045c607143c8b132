package io.hamstring.e2e.managed;

import java.security.Provider;
import java.security.Security;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/**
 * Gives the mechanism of {@link IamLoginServer} to a broker whose JAAS settings name this class.
 */
public final class IamLoginModule extends PlainLoginModule implements SaslServerFactory {

  static {
    var provider =
        new Provider("IAM stand-in", "1", "") {
          private static final long serialVersionUID = 1;
        };
    provider.put("SaslServerFactory." + IamLoginServer.MECHANISM, IamLoginModule.class.getName());
    Security.addProvider(provider);
  }

  @Override
  public SaslServer createSaslServer(
      String mechanism,
      String protocol,
      String host,
      Map<String, ?> settings,
      CallbackHandler handler) {
    return new IamLoginServer();
  }

  @Override
  public String[] getMechanismNames(Map<String, ?> settings) {
    return new String[] {IamLoginServer.MECHANISM};
  }
}
