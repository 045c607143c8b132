package io.hamstring.spring;

import io.hamstring.contract.report.WorkerReport.WorkerState;
import io.hamstring.kafka.ExactlyOnceProcessor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the processors when the application is ready. It closes them in the first phase of the
 * shutdown, while the beans that they use still work.
 */
final class ProcessorLifecycle
    implements SmartLifecycle, DisposableBean, ApplicationListener<ApplicationReadyEvent> {

  private final ApplicationContext context;
  private final List<ExactlyOnceProcessor> processors = new CopyOnWriteArrayList<>();
  private volatile boolean isReady;
  private volatile boolean isStopped;

  ProcessorLifecycle(ApplicationContext context) {
    this.context = context;
  }

  /** A processor takes the place of those of its group that have ended. */
  void add(ExactlyOnceProcessor processor) {
    processors.removeIf(
        earlier ->
            groupOf(earlier).equals(groupOf(processor))
                && (earlier.failure().isPresent() || isClosed(earlier)));
    processors.add(processor);
    if (isStopped) {
      processor.close();
    } else if (isReady) {
      processor.start();
    }
  }

  /** The processors that are not closed, by group. A group's second one has the suffix "-2". */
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
    return processor.failure().isEmpty() && processor.report().state() == WorkerState.STOPPED;
  }

  boolean hasStartedProcessors() {
    return isReady;
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    // A child context, too, reports here that it is ready.
    if (event.getApplicationContext() == context) {
      isReady = true;
      processors.forEach(ExactlyOnceProcessor::start);
    }
  }

  @Override
  public void start() {
    // Runners and migrations still follow, so the processors wait for the event.
  }

  @Override
  public void stop() {
    isStopped = true;
    processors.forEach(ExactlyOnceProcessor::close);
  }

  @Override
  public boolean isRunning() {
    return !isStopped;
  }

  /** A closed processor cannot start again. */
  @Override
  public boolean isPauseable() {
    return false;
  }

  /** After a failed start, Spring only destroys its beans. */
  @Override
  public void destroy() {
    if (!isStopped) {
      stop();
    }
  }
}
