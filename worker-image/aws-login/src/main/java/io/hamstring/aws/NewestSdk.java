package io.hamstring.aws;

import java.io.File;
import java.lang.module.ModuleDescriptor.Version;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayDeque;
import software.amazon.awssdk.core.util.VersionInfo;

/**
 * Selects the newer of two AWS SDKs: the stage's, which is first on the class path, and the
 * worker's. The modules of an SDK work with a newer core, but not with an older one.
 */
final class NewestSdk {

  private static final ClassLoader APPLICATION = NewestSdk.class.getClassLoader();

  private NewestSdk() {}

  /** Instantiates {@code type} in a class loader that sees the newer SDK. */
  static Object newInstance(Class<?> type) {
    try {
      var loader = stageHasAnOlderSdk() ? reversedClassPath() : APPLICATION;
      return loader.loadClass(type.getName()).getConstructor().newInstance();
    } catch (ReflectiveOperationException | MalformedURLException broken) {
      throw new IllegalStateException("cannot load AWS's SDK: " + broken, broken);
    }
  }

  private static boolean stageHasAnOlderSdk() throws ReflectiveOperationException {
    // The two lines read different SDKs. The compiler inlines the constant of the worker's SDK,
    // whereas reflection reads the field of the first SDK on the class path.
    var ours = Version.parse(VersionInfo.SDK_VERSION);
    var first = Version.parse((String) VersionInfo.class.getField("SDK_VERSION").get(null));
    return first.compareTo(ours) < 0;
  }

  private static ClassLoader reversedClassPath() throws MalformedURLException {
    var entries = new ArrayDeque<URL>();
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      entries.addFirst(new File(entry).toURI().toURL());
    }
    return new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
      @Override
      protected Class<?> findClass(String name) throws ClassNotFoundException {
        // Share SLF4J, so that both SDKs write to the worker's log.
        return name.startsWith("org.slf4j.") ? APPLICATION.loadClass(name) : super.findClass(name);
      }
    };
  }
}
