package io.hamstring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.hamstring.kafka.metrics.RecoveryLogger;
import io.hamstring.recovery.context.WorkerEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** A stage's call can block on the output of the log, for example on a full pipe. */
class BlockedLogTest {

  @Test
  @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theStackOfALongCallIsLoggedWithoutBlockingTheLoop() throws Exception {
    var isWritable = new CompletableFuture<Void>();
    var written = new CompletableFuture<ILoggingEvent>();
    var output =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            isWritable.join();
            written.complete(event);
          }
        };
    output.start();
    var logger = (Logger) LoggerFactory.getLogger("io.hamstring.worker.recovery");
    var level = logger.getLevel();
    logger.setLevel(Level.WARN);
    logger.addAppender(output);
    try {
      var frame = new StackTraceElement("org.example.Orders", "print", "Orders.java", 7);
      var events = new RecoveryLogger();
      for (int call = 0; call < 3; call++) {
        events.accept(new WorkerEvent.CallIsLong("it has run for {}", List.of(frame)));
      }
      isWritable.complete(null);

      assertThat(written.get().getFormattedMessage())
          .isEqualTo("it has run for {}\n\tat org.example.Orders.print(Orders.java:7)");
    } finally {
      logger.detachAppender(output);
      logger.setLevel(level);
    }
  }
}
