import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fails if a record that the released API exposes has other components now. A record pattern names
 * all components, so even an added one breaks it, which japicmp does not report.
 *
 * <p>Arguments: the released jar, its libraries, today's class path, and the offered packages and
 * types, separated by semicolons.
 */
final class RecordComponentsCheck {

  private static final Pattern OWN_TYPE =
      Pattern.compile("io\\.hamstring\\.[a-z0-9.]+[A-Z][\\w$]*");

  private RecordComponentsCheck() {}

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    var released = loader(arguments[0] + File.pathSeparator + arguments[1]);
    var current = loader(arguments[2]);
    int records = 0;
    int changed = 0;
    for (var name : reachableFrom(offeredTypes(arguments[0], arguments[3]), released)) {
      var type = released.loadClass(name);
      if (!type.isRecord()) {
        continue;
      }
      records++;
      var before = components(type);
      var now = components(current.loadClass(name));
      if (!before.equals(now)) {
        changed++;
        System.out.printf(
            "%s breaks record patterns; restore its components%n  released: %s%n  now:      %s%n",
            name, before, now);
      }
    }
    System.out.printf(
        "%d of %d offered records keep their components%n", records - changed, records);
    System.exit(records > 0 && changed == 0 ? 0 : 1);
  }

  private static List<String> offeredTypes(String jar, String offered) throws IOException {
    var prefixes = List.of(offered.split(";"));
    try (var classes = new JarFile(jar)) {
      return classes.stream()
          .map(JarEntry::getName)
          .filter(file -> file.endsWith(".class") && !file.contains("$"))
          .map(file -> file.replace('/', '.'))
          .filter(file -> prefixes.stream().anyMatch(prefix -> file.startsWith(prefix + ".")))
          .map(file -> file.substring(0, file.lastIndexOf('.')))
          .toList();
    }
  }

  private static Set<String> reachableFrom(List<String> offered, ClassLoader loader)
      throws ClassNotFoundException {
    var reached = new TreeSet<String>();
    var pending = new ArrayDeque<>(offered);
    while (!pending.isEmpty()) {
      var type = loader.loadClass(pending.remove());
      if (isVisible(type.toGenericString()) && reached.add(type.getName())) {
        Stream.concat(relatedTypes(type), visibleMembers(type))
            .flatMap(signature -> OWN_TYPE.matcher(signature).results())
            .map(MatchResult::group)
            .forEach(pending::add);
      }
    }
    return reached;
  }

  private static Stream<String> relatedTypes(Class<?> type) {
    var related = new ArrayList<Type>(List.of(type.getGenericInterfaces()));
    related.addAll(List.of(type.getDeclaredClasses()));
    if (type.isSealed()) {
      related.addAll(List.of(type.getPermittedSubclasses()));
    }
    return Stream.concat(related.stream(), Stream.ofNullable(type.getGenericSuperclass()))
        .map(Type::getTypeName);
  }

  private static Stream<String> visibleMembers(Class<?> type) {
    return Stream.of(
            Stream.of(type.getDeclaredConstructors()).map(Constructor::toGenericString),
            Stream.of(type.getDeclaredMethods()).map(Method::toGenericString),
            Stream.of(type.getDeclaredFields()).map(Field::toGenericString))
        .flatMap(Function.identity())
        .filter(RecordComponentsCheck::isVisible);
  }

  private static boolean isVisible(String declaration) {
    return declaration.startsWith("public ") || declaration.startsWith("protected ");
  }

  private static String components(Class<?> type) {
    if (!type.isRecord()) {
      return "not a record";
    }
    return Stream.of(type.getRecordComponents())
        .map(component -> component.getGenericType().getTypeName() + " " + component.getName())
        .toList()
        .toString();
  }

  private static ClassLoader loader(String classPath) throws IOException {
    var entries = new ArrayList<URL>();
    for (var entry : classPath.split(File.pathSeparator)) {
      entries.add(new File(entry).toURI().toURL());
    }
    return new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
