package io.hamstring.formats.runtime;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.SchemaSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Keeps parsed schemas, and fetches each missing one once, on its own threads. Callers wait only
 * briefly, so that a slow registry does not hold up records whose schemas are known. Thread-safe.
 */
public final class SchemaCache implements AutoCloseable {

  /** How long callers wait for a schema, measured from the start of the registry request. */
  public static final Duration DEFAULT_PATIENCE = Duration.ofSeconds(5);

  private static final int MAX_SCHEMAS = 1000;

  /**
   * The cache limit, in characters of schema text. A parsed schema uses about ten times as many
   * bytes.
   */
  private static final int MAX_LENGTH = 4 << 20;

  private static final int THREADS = 4;

  private final RegistryClient client;
  private final Duration patience;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS, THREADS, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), SchemaCache::thread);
  private final Map<Id, Load> byId = new LinkedHashMap<>(16, 0.75f, true);

  /** The output schemas. They are never evicted, so that a registry outage never stops writing. */
  private final Map<Version, Load> byVersion = new HashMap<>();

  /** A schema that is ready for use. */
  public record Parsed(int id, String type, Codec codec, Mapping mapping, List<String> rules) {

    /** The type of the schema's rule that encrypts fields or the whole payload, if any. */
    public Optional<String> encryption() {
      return rules.isEmpty()
          ? Optional.empty()
          : rules.stream().filter(rule -> rule.startsWith("ENCRYPT")).findFirst();
    }
  }

  /**
   * A cache key. Each registry context has its own schema IDs, and the subject selects the context.
   */
  private record Id(int number, String subject) {}

  private record Version(String subject, String number) {}

  @FunctionalInterface
  private interface Request {
    SchemaSource send() throws RegistryException, InterruptedException;
  }

  /** One attempt to get a schema. */
  private static final class Load {

    private final CompletableFuture<Parsed> result = new CompletableFuture<>();
    private final long startNanos = System.nanoTime();
    private volatile long retryNanos;
    private volatile int length;

    boolean isDue() {
      return result.isCompletedExceptionally() && System.nanoTime() - retryNanos >= 0;
    }

    void fail(RegistryException failure) {
      retryNanos = System.nanoTime() + failure.pause().toNanos();
      result.completeExceptionally(failure);
    }
  }

  public SchemaCache(RegistryClient client, Duration patience) {
    this.client = client;
    this.patience = patience;
    threads.allowCoreThreadTimeOut(true);
  }

  private static Thread thread(Runnable work) {
    var thread = Thread.ofPlatform().daemon().name("schema-registry").unstarted(work);
    thread.setContextClassLoader(IsolatedLibraries.LOADER);
    return thread;
  }

  /** The schema with this ID in the registry's default context. */
  public Parsed byId(int id) throws RegistryException, InterruptedException {
    return byId(id, null);
  }

  /** The schema with this ID in the subject's context. */
  public Parsed byId(int id, String subject) throws RegistryException, InterruptedException {
    return await(load(byId, new Id(id, subject), () -> client.byId(id, subject)));
  }

  /**
   * A subject's schema by version number or {@code latest}. The first successful response is cached
   * permanently.
   */
  public Parsed byVersion(String subject, String number)
      throws RegistryException, InterruptedException {
    return await(load(subject, number));
  }

  /** Begins to fetch a schema for {@link #byVersion}. */
  public void prefetch(String subject, String number) {
    load(subject, number);
  }

  private Load load(String subject, String number) {
    return load(byVersion, new Version(subject, number), () -> client.byVersion(subject, number));
  }

  private synchronized <K> Load load(Map<K, Load> loads, K key, Request request) {
    var known = loads.get(key);
    if (known != null && !known.isDue()) {
      return known;
    }
    var load = new Load();
    loads.put(key, load);
    threads.execute(() -> fetch(request, load));
    return load;
  }

  private void fetch(Request request, Load load) {
    try {
      var source = request.send();
      var parsed =
          new Parsed(source.id(), source.type(), parse(source), client.mapping(), source.rules());
      load.length = source.length();
      load.result.complete(parsed);
    } catch (RegistryException failure) {
      load.fail(failure);
    } catch (InterruptedException | RuntimeException | Error failure) {
      // Fail the load for any other error too, because only failed loads are retried.
      load.fail(RegistryException.outage(client.name() + " cannot be used: " + failure));
    }
    evict();
  }

  private Codec parse(SchemaSource source) throws RegistryException {
    var codecs = IsolatedLibraries.LOADER.codecs();
    try {
      return codecs.create(source, client.mapping());
    } catch (RuntimeException | StackOverflowError unusable) {
      throw RegistryException.ofSchema(
          "the schema with the ID %d cannot be used: %s"
              .formatted(
                  source.id(),
                  unusable instanceof StackOverflowError
                      ? "it is nested too deeply"
                      : unusable.getMessage()));
    }
  }

  /** Evicts the least recently used schemas while the cache exceeds its limits. */
  private synchronized void evict() {
    long length = byId.values().stream().mapToLong(load -> load.length).sum();
    var oldestFirst = byId.values().iterator();
    while (oldestFirst.hasNext() && (byId.size() > MAX_SCHEMAS || length > MAX_LENGTH)) {
      var load = oldestFirst.next();
      if (load.result.isDone()) {
        length -= load.length;
        oldestFirst.remove();
      }
    }
  }

  private Parsed await(Load load) throws RegistryException, InterruptedException {
    try {
      return load.result.isDone()
          ? load.result.get()
          : load.result.get(
              patience.toNanos() - (System.nanoTime() - load.startNanos), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw (RegistryException) failed.getCause();
    } catch (TimeoutException late) {
      throw RegistryException.outage(
          client.name() + " is slow or does not answer; check it, and the network to it");
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
