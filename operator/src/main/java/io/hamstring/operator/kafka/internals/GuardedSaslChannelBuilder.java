package io.hamstring.operator.kafka.internals;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Map;
import javax.security.auth.Subject;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.network.SaslChannelBuilder;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.SaslClientAuthenticator;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/** Checks response sizes during SASL authentication, where Kafka's client uses no memory pool. */
final class GuardedSaslChannelBuilder extends SaslChannelBuilder {

  private final GuardedMemoryPool guard;

  GuardedSaslChannelBuilder(
      SecurityProtocol protocol,
      String mechanism,
      JaasContext login,
      LogContext logContext,
      GuardedMemoryPool guard) {
    super(
        ConnectionMode.CLIENT,
        Map.of(mechanism, login),
        protocol,
        null,
        false,
        mechanism,
        null,
        null,
        null,
        Time.SYSTEM,
        logContext,
        null);
    this.guard = guard;
  }

  @Override
  protected SaslClientAuthenticator buildClientAuthenticator(
      Map<String, ?> configs,
      AuthenticateCallbackHandler handler,
      String id,
      String host,
      String principal,
      TransportLayer transport,
      Subject subject) {
    var checked =
        (TransportLayer)
            Proxy.newProxyInstance(
                TransportLayer.class.getClassLoader(),
                new Class<?>[] {TransportLayer.class},
                new SizeCheck(transport, guard));
    return super.buildClientAuthenticator(configs, handler, id, host, principal, checked, subject);
  }

  /** Recognizes a size prefix by its four-byte buffer. No response body is that short. */
  private record SizeCheck(TransportLayer transport, GuardedMemoryPool guard)
      implements InvocationHandler {

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      try {
        var result = method.invoke(transport, arguments);
        if (method.getName().equals("read")
            && arguments[0] instanceof ByteBuffer buffer
            && buffer.capacity() == Integer.BYTES
            && !buffer.hasRemaining()) {
          guard.check(buffer.getInt(0));
        }
        return result;
      } catch (InvocationTargetException failed) {
        throw failed.getCause();
      }
    }
  }
}
