package io.hamstring.kafka.internals;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.Producer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds an increasing backoff to a producer's retries of coordinator requests. The producer always
 * sleeps for {@code retry.backoff.ms} between retries. That value must be short, because most
 * transactions have to wait for the previous one. However, a constant short backoff floods a
 * coordinator that is loading.
 *
 * <p>Kafka has no setting for this, so this class wraps the private clock on which the producer's
 * network thread sleeps. If that fails, the backoff stays constant. Thread-safe.
 */
public final class CoordinatorBackOff {

  private static final Logger LOG = LoggerFactory.getLogger(CoordinatorBackOff.class);

  /**
   * The next pause is the total of the earlier pauses divided by this value. A longer pause
   * therefore adds at most an eighth to the time already spent waiting.
   */
  private static final int WAIT_DIVISOR = 8;

  /** The longest pause, equal to the client's default {@code retry.backoff.ms}. */
  private static final long MAX_MILLIS = 100;

  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private final AtomicLong waitedMillis = new AtomicLong();

  /** Installs the backoff for all later calls of the producer. */
  public CoordinatorBackOff(Producer<?, ?> producer) {
    try {
      var sender = field(producer, "sender").get(producer);
      var time = field(sender, "time");
      var clock = time.get(sender);
      var type = time.getType();
      InvocationHandler handler = (_, method, arguments) -> call(clock, method, arguments);
      time.set(
          sender, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    } catch (ReflectiveOperationException | RuntimeException unsupported) {
      if (HAS_WARNED.compareAndSet(false, true)) {
        LOG.warn(
            "with this kafka-clients version, retries to a busy coordinator use a constant"
                + " instead of an increasing backoff; if the retries overload the brokers,"
                + " increase the producer's retry.backoff.ms: {}",
            unsupported.toString());
      }
    }
  }

  /** Resets the backoff to its shortest pause. */
  public void reset() {
    waitedMillis.set(0);
  }

  /** The next pause in milliseconds. It is never shorter than the configured one. */
  long nextPause(long configured) {
    long pause = Math.max(configured, Math.min(waitedMillis.get() / WAIT_DIVISOR, MAX_MILLIS));
    waitedMillis.addAndGet(pause);
    return pause;
  }

  private Object call(Object clock, Method method, Object[] arguments) throws Throwable {
    try {
      return method.getName().equals("sleep") && arguments[0] instanceof Long configured
          ? method.invoke(clock, nextPause(configured))
          : method.invoke(clock, arguments);
    } catch (InvocationTargetException failed) {
      throw failed.getCause();
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
