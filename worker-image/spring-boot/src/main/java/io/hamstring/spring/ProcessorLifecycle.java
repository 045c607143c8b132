package io.hamstring.spring;

import io.hamstring.kafka.ExactlyOnceProcessor;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Starts the processors when the application is ready, and stops and restarts them when its context
 * is paused, stopped or started. At shutdown, they are closed concurrently in the first phase,
 * while the beans that they use still work.
 */
final class ProcessorLifecycle implements SmartLifecycle, DisposableBean, SmartApplicationListener {

  private static final Logger LOG = LoggerFactory.getLogger(ProcessorLifecycle.class);

  private final ApplicationContext context;
  private final HamstringProperties properties;
  private final Duration timeout;
  private final List<ExactlyOnceProcessor> processors = new CopyOnWriteArrayList<>();

  /** The processors to start as soon as the application is ready and its context is running. */
  private final Queue<ExactlyOnceProcessor> due = new ConcurrentLinkedQueue<>();

  private volatile boolean isReady;
  private volatile boolean isStopped;
  private volatile boolean isClosing;

  ProcessorLifecycle(ApplicationContext context, HamstringProperties properties, Duration timeout) {
    this.context = context;
    this.properties = properties;
    this.timeout = timeout;
  }

  /**
   * How long running calls can take during a stop. The rest of the timeout is reserved for leaving
   * the group.
   */
  Duration timeForCalls() {
    return timeout.minus(timeout.dividedBy(6));
  }

  /** Registers a processor, replacing any failed or closed processors of the same group. */
  void add(ExactlyOnceProcessor processor) {
    processors.removeIf(
        earlier ->
            groupOf(earlier).equals(groupOf(processor))
                && (earlier.failure().isPresent() || earlier.isClosed()));
    processors.add(processor);
    if (isClosing) {
      processor.close();
    } else if (properties.autoStartup()) {
      due.add(processor);
      startDue();
    }
  }

  /**
   * The processors that are not closed, by group. A group's second processor has the suffix "-2".
   */
  Map<String, ExactlyOnceProcessor> byName() {
    var named = new LinkedHashMap<String, ExactlyOnceProcessor>();
    for (var processor : processors) {
      if (!isClosed(processor)) {
        // Actuator refuses a name with a slash.
        var group = groupOf(processor).replace('/', '_');
        var name = group;
        for (int number = 2; named.containsKey(name); number++) {
          name = group + "-" + number;
        }
        named.put(name, processor);
      }
    }
    return named;
  }

  private static String groupOf(ExactlyOnceProcessor processor) {
    return processor.report().stage();
  }

  private static boolean isClosed(ExactlyOnceProcessor processor) {
    return processor.failure().isEmpty() && processor.isClosed();
  }

  /** Why a processor is not running although it has not failed. */
  String whyNotRunning() {
    if (!isReady) {
      return "the application is not ready";
    }
    return properties.autoStartup()
        ? "the processor is stopped"
        : "hamstring.auto-startup is false";
  }

  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return type == ApplicationReadyEvent.class || type == ContextClosedEvent.class;
  }

  /** Handles the ready and closed events of this context, ignoring those of child contexts. */
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ApplicationReadyEvent ready && ready.getApplicationContext() == context) {
      isReady = true;
      warnOfUnknownGroups();
      startDue();
    } else if (event.getSource() == context) {
      isClosing = true;
      // Close the processors here, because Spring does not call stop() on a stopped lifecycle.
      if (isStopped) {
        stop();
      }
    }
  }

  private void warnOfUnknownGroups() {
    var groups = processors.stream().map(ProcessorLifecycle::groupOf).toList();
    for (var group : properties.continueFromDatabase()) {
      if (!groups.contains(group)) {
        LOG.warn(
            "hamstring.continue-from-database contains the unknown group '{}'; the"
                + " application's processor groups are {}",
            group,
            groups);
      }
    }
  }

  private void startDue() {
    if (isReady && !isStopped) {
      for (var processor = due.poll(); processor != null; processor = due.poll()) {
        processor.start();
        if (processor.isRunning()) {
          LOG.info("started the processor for consumer group {}", groupOf(processor));
        }
      }
    }
  }

  @Override
  public void start() {
    isStopped = false;
    startDue();
  }

  @Override
  public void stop() {
    isStopped = true;
    long deadline = System.nanoTime() + timeout.toNanos();
    processors.stream().filter(ExactlyOnceProcessor::isRunning).forEach(due::add);
    processors.forEach(processor -> processor.stop(Duration.ZERO));
    for (var processor : processors) {
      var left = Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
      if (isClosing) {
        close(processor, left);
      } else {
        processor.stop(left);
      }
    }
  }

  private static void close(ExactlyOnceProcessor processor, Duration left) {
    try {
      processor.close(left);
    } catch (RuntimeException failure) {
      LOG.warn("cannot close the processor for consumer group {}", groupOf(processor), failure);
    }
  }

  @Override
  public boolean isRunning() {
    return !isStopped;
  }

  /** Closes the processors. After a failed startup, Spring destroys beans without stopping them. */
  @Override
  public void destroy() {
    isClosing = true;
    stop();
  }
}
