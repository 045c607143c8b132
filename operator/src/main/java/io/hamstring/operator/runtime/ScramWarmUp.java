package io.hamstring.operator.runtime;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.LoggerFactory;

/**
 * Makes the JIT compiler optimize SHA-512 before the operator logs in to Kafka.
 *
 * <p>Each SCRAM login computes at least 4,096 HMACs, and a restarted operator logs in several times
 * per Kafka user. By then, the optimizing compiler has a backlog of minutes. Without this warm-up,
 * all logins would run unoptimized code, which takes a third of a restart's CPU time.
 */
public final class ScramWarmUp {

  private static final String ALGORITHM = "HmacSHA512";

  /** More calls than the optimizing compiler's threshold of 15,000. */
  private static final int CALLS = 20_000;

  private ScramWarmUp() {}

  /** Starts the warm-up in the background. Call it first, while the compiler is idle. */
  public static void start() {
    Thread.ofPlatform().daemon().name("scram-warm-up").start(ScramWarmUp::run);
  }

  private static void run() {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      var digest = new byte[mac.getMacLength()];
      for (int call = 0; call < CALLS; call++) {
        mac.init(new SecretKeySpec(digest, ALGORITHM));
        digest = mac.doFinal(digest);
      }
    } catch (GeneralSecurityException unavailable) {
      LoggerFactory.getLogger(ScramWarmUp.class).debug("skipped the warm-up", unavailable);
    }
  }
}
