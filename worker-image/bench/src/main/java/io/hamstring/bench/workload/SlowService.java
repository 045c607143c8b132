package io.hamstring.bench.workload;

import io.hamstring.bench.workload.Input.Position;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;

/** A service that transforms a value after a delay, and that accepts a limited number of calls. */
public final class SlowService {

  public static final int MAX_CALLS = 256;

  private static final Duration USUAL_CALL = Duration.ofMillis(20);

  /**
   * One record in this many takes {@link #rareCall} instead of the usual time. Its position within
   * each block of records is random.
   */
  private static final int RECORDS_PER_RARE_CALL = 100;

  private final Duration rareCall;
  private final Semaphore calls = new Semaphore(MAX_CALLS);

  private SlowService(Duration rareCall) {
    this.rareCall = rareCall;
  }

  /** Each call takes 20 ms. */
  public static SlowService even() {
    return new SlowService(USUAL_CALL);
  }

  /** One call in a hundred takes 500 ms, and the others 20 ms. */
  public static SlowService skewed() {
    return new SlowService(Duration.ofMillis(500));
  }

  /** The records per second of a caller that always has {@link #MAX_CALLS} calls running. */
  public double limit() {
    var total = USUAL_CALL.multipliedBy(RECORDS_PER_RARE_CALL - 1).plus(rareCall);
    return MAX_CALLS * RECORDS_PER_RARE_CALL * 1e3 / total.toMillis();
  }

  /**
   * Transforms a value after the delay. Blocks while {@link #MAX_CALLS} other calls are running, so
   * that no candidate can exceed {@link #limit}.
   */
  public byte[] call(byte[] value) {
    calls.acquireUninterruptibly();
    try {
      Thread.sleep(duration(Position.in(value)).toMillis());
      return Work.transform(value);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the call was interrupted", interrupted);
    } finally {
      calls.release();
    }
  }

  Duration duration(Position position) {
    int number = position.number();
    int rare = new SplittableRandom(number / RECORDS_PER_RARE_CALL).nextInt(RECORDS_PER_RARE_CALL);
    return number % RECORDS_PER_RARE_CALL == rare ? rareCall : USUAL_CALL;
  }
}
