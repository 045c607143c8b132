package io.hamstring.operator.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.hamstring.operator.resources.ObjectCache;
import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.telemetry.PipelineKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Informer caches whose events arrive late. The events of one kind keep their order. */
final class SimulatedCache implements ObjectCache {

  private final Random random;
  private final Runnable beforeRead;
  private final Runnable onChange;
  private final Map<String, Informer> informers = new TreeMap<>();

  private record Event(HasMetadata object, boolean isDeletion) {}

  private static final class Informer {
    private final Map<String, HasMetadata> stored = new TreeMap<>();
    private final Map<String, HasMetadata> cached = new TreeMap<>();
    private final Deque<Event> pending = new ArrayDeque<>();
  }

  /**
   * Creates empty caches.
   *
   * @param beforeRead lets time pass
   * @param onChange is called when the cache learns of a change that is not the operator's write
   */
  SimulatedCache(Random random, Runnable beforeRead, Runnable onChange) {
    this.random = random;
    this.beforeRead = beforeRead;
    this.onChange = onChange;
  }

  /** Queues the events that lead to this content of the API server. */
  void onListed(Class<? extends HasMetadata> kind, List<? extends HasMetadata> objects) {
    var informer = informerOf(kind);
    var gone = new TreeMap<>(informer.stored);
    informer.stored.clear();
    for (var object : objects) {
      informer.stored.put(nameOf(object), object);
      if (!object.equals(gone.remove(nameOf(object)))) {
        informer.pending.add(new Event(object, false));
      }
    }
    gone.values().forEach(object -> informer.pending.add(new Event(object, true)));
  }

  /** Lets some informers catch up. */
  void deliverSome() {
    for (var informer : informers.values()) {
      while (!informer.pending.isEmpty() && random.nextInt(3) > 0) {
        var event = informer.pending.remove();
        if (deliver(informer, event) && !(event.object() instanceof Pod)) {
          onChange.run();
        }
      }
    }
  }

  /** Returns false if the cache has a later write of the operator already. */
  private static boolean deliver(Informer informer, Event event) {
    var known = informer.cached.get(nameOf(event.object()));
    if (event.isDeletion()) {
      return known != null
          && known.getMetadata().getUid().equals(event.object().getMetadata().getUid())
          && informer.cached.remove(nameOf(known), known);
    }
    var isNew = known == null || versionOf(known) < versionOf(event.object());
    if (isNew) {
      informer.cached.put(nameOf(event.object()), event.object());
    }
    return isNew;
  }

  @Override
  public PipelineObjects objectsOf(PipelineKey pipeline, String uid) {
    beforeRead.run();
    return new PipelineObjects(
        pipeline,
        uid,
        cached().filter(object -> !(object instanceof Pod)).toList(),
        cached().filter(Pod.class::isInstance).map(Pod.class::cast).toList());
  }

  private Stream<HasMetadata> cached() {
    return informers.values().stream().flatMap(informer -> informer.cached.values().stream());
  }

  @Override
  public <R extends HasMetadata> R write(R object, UnaryOperator<R> request) {
    var written = request.apply(object);
    deliver(informerOf(written.getClass()), new Event(written, false));
    return written;
  }

  @Override
  public boolean isRunning() {
    return true;
  }

  private Informer informerOf(Class<?> kind) {
    return informers.computeIfAbsent(kind.getSimpleName(), _ -> new Informer());
  }

  private static String nameOf(HasMetadata object) {
    return object.getMetadata().getName();
  }

  private static long versionOf(HasMetadata object) {
    return Long.parseLong(object.getMetadata().getResourceVersion());
  }
}
