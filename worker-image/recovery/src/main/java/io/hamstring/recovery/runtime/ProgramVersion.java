package io.hamstring.recovery.runtime;

import io.hamstring.contract.names.WorkerPodConstants;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A checksum that identifies the running program and its resources. It covers the pod template if
 * there is one, the heap size, and the names and sizes of the files on the class path. The same
 * program has the same checksum on every machine.
 */
final class ProgramVersion {

  /**
   * The checksum of this program. Computed on first use, which happens only after many consecutive
   * failures.
   */
  static final String CURRENT =
      of(
          System.getenv().getOrDefault(WorkerPodConstants.TEMPLATE, ""),
          Runtime.getRuntime().maxMemory(),
          System.getProperty("java.class.path", "")
              + File.pathSeparator
              + System.getProperty("jdk.module.path", ""));

  private ProgramVersion() {}

  static String of(String template, long heap, String classPath) {
    var checksum = new CRC32();
    Stream.concat(
            Stream.of(template, Long.toString(heap)),
            Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(File::new)
                .flatMap(ProgramVersion::describe)
                .sorted())
        .forEach(text -> checksum.update((text + "\n").getBytes(StandardCharsets.UTF_8)));
    return Long.toHexString(checksum.getValue());
  }

  /**
   * Lists the names and sizes of JAR and class files only, because a class path directory such as
   * "." can also contain logs.
   */
  private static Stream<String> describe(File file) {
    var children = file.listFiles(child -> !Files.isSymbolicLink(child.toPath()));
    if (children != null) {
      return Stream.of(children).flatMap(ProgramVersion::describe);
    }
    boolean isCode = file.getName().endsWith(".jar") || file.getName().endsWith(".class");
    return isCode ? Stream.of(file.getName() + " " + file.length()) : Stream.empty();
  }
}
