package io.hamstring.kafka.matrix;

import io.hamstring.kafka.matrix.MatrixCase.Client;
import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Loads the library with its own kafka-clients, so that all versions run in one process. */
final class ClientLoader extends URLClassLoader {
  private static final List<String> OWN_PACKAGES = List.of("io.hamstring.kafka.", "io.micrometer.");
  private static final Map<Client, ClientLoader> LOADERS = new ConcurrentHashMap<>();

  private final Client client;
  private final ClassLoader kafkaClients;

  private ClientLoader(Client client) {
    super(
        urls(System.getProperty("java.class.path").split(File.pathSeparator)),
        ClientLoader.class.getClassLoader());
    this.client = client;
    this.kafkaClients = client.version == null ? getParent() : new OlderClient(client.version);
  }

  /** Starts a {@link CopyProgram} with this client. */
  static Program start(Client client, Program.Settings settings)
      throws ReflectiveOperationException {
    var loader = LOADERS.computeIfAbsent(client, ClientLoader::new);
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    // The program's threads inherit it, and Kafka finds its plug-ins with it.
    thread.setContextClassLoader(loader);
    try {
      return (Program)
          loader
              .loadClass(CopyProgram.class.getName())
              .getConstructor(Program.Settings.class)
              .newInstance(settings);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (client == Client.FUTURE && name.endsWith(".AddOffsetsToTxnRequestData")) {
      throw new ClassNotFoundException(name);
    }
    if (name.startsWith(Program.class.getName())
        || OWN_PACKAGES.stream().noneMatch(name::startsWith)) {
      return kafkaClients.loadClass(name);
    }
    var loaded = findLoadedClass(name);
    return loaded == null ? findClass(name) : loaded;
  }

  private static URL[] urls(String... paths) {
    var urls = new ArrayList<URL>();
    for (var path : paths) {
      try {
        urls.add(Path.of(path).toUri().toURL());
      } catch (MalformedURLException invalid) {
        throw new UncheckedIOException(invalid);
      }
    }
    return urls.toArray(URL[]::new);
  }

  /** Takes no class of Kafka from the class path, not even one that its version lacks. */
  private static final class OlderClient extends URLClassLoader {
    OlderClient(String version) {
      super(
          urls("target/older-clients/kafka-clients-" + version + ".jar"),
          ClientLoader.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith("org.apache.kafka.")) {
        return super.loadClass(name, resolve);
      }
      var loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
