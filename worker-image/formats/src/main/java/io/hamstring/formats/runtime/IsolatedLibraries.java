package io.hamstring.formats.runtime;

import io.hamstring.formats.schema.Codec;
import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;

/**
 * Loads the codecs and their libraries from a folder of this module's jar. That folder is on no
 * class path, so a stage never sees these libraries, and the codecs never see those of a stage.
 */
final class IsolatedLibraries extends ClassLoader {

  private static final String FOLDER = "META-INF/hamstring/isolated/";
  private static final String CODECS = "io.hamstring.formats.codec.";

  static {
    registerAsParallelCapable();
  }

  static final IsolatedLibraries LOADER = new IsolatedLibraries();

  private IsolatedLibraries() {
    super("formats", IsolatedLibraries.class.getClassLoader());
  }

  Codec.Factory codecs() {
    try {
      if (getResource("libraries.txt") == null) {
        throw new IOException(FOLDER + " is missing; build the module with Maven");
      }
      return (Codec.Factory) loadClass(CODECS + "Codecs").getConstructor().newInstance();
    } catch (ReflectiveOperationException | IOException broken) {
      throw new IllegalStateException("the codecs cannot be loaded: " + broken, broken);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      var loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      var file = name.replace('.', '/') + ".class";
      var own = name.startsWith(CODECS) ? getParent().getResource(file) : getResource(file);
      if (own == null) {
        return getParent().loadClass(name);
      }
      try (var content = own.openStream()) {
        var bytes = content.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }

  /**
   * Looks only in the isolated directory, because Avro would otherwise also load the services of a
   * stage's own Avro version.
   */
  @Override
  public URL getResource(String name) {
    return getParent().getResource(FOLDER + name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return getParent().getResources(FOLDER + name);
  }
}
