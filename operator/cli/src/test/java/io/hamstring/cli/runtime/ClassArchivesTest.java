package io.hamstring.cli.runtime;

import static io.hamstring.cli.runtime.ClassArchives.COMMAND;
import static io.hamstring.cli.runtime.ClassArchives.WORKER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchivesTest {

  @TempDir private Path cache;
  @TempDir private Path run;
  private ClassArchives archives;

  /** A program with a class that the JDK's own archive does not contain. */
  static final class Program {
    public static void main(String[] arguments) {
      System.exit(0);
    }
  }

  @BeforeEach
  void create() {
    archives = new ClassArchives(cache.resolve("1"), run);
  }

  @Test
  @Tag("slow")
  void anArchiveIsBuiltAfterTheJvmHasExitedAndTheNextJvmUsesIt() throws Exception {
    var jar = programJar();
    assertThat(classLoadingLog(jar)).contains("$Program source: file:");
    try (var lists = Files.list(run)) {
      // A JVM that is killed can leave half a line.
      Files.writeString(lists.findFirst().orElseThrow(), "@lambda-pr", StandardOpenOption.APPEND);
    }

    build(jar.toString());

    assertThat(classLoadingLog(jar)).contains("$Program source: shared objects file");
    assertThat(archives.startBuild(Map.of(WORKER, jar.toString()))).isEmpty();
  }

  @Test
  @Tag("slow")
  void theNextRunRepeatsAFailedDump() throws Exception {
    Files.writeString(run.resolve("worker-1.classlist"), "@unknown tag\n");

    build(".");

    assertThat(archives.folder().toFile().list()).containsExactly("worker.jsa.lock");
    assertThat(archives.jvmOptions(WORKER, true)).singleElement().asString().contains("ClassList");
  }

  @Test
  void nothingIsBuiltWithoutAClassList() {
    archives.adoptCommandList();

    assertThat(archives.jvmOptions(WORKER, false)).isEmpty();
    assertThat(archives.startBuild(Map.of(COMMAND, ".", WORKER, "."))).isEmpty();
  }

  @Test
  @Tag("slow")
  void aRunBuildsNothingWhileAnEarlierRunsBuilderIsActive() throws Exception {
    Files.writeString(run.resolve("worker-1.classlist"), "java/lang/Object\n");
    var folder = Files.createDirectories(archives.folder());
    var draft = Files.writeString(folder.resolve("worker.jsa.draft"), "incomplete");
    try (var lockFile = FileChannel.open(folder.resolve("worker.jsa.lock"), CREATE, WRITE);
        var _ = lockFile.lock()) {
      build(".");
    }

    assertThat(draft).hasContent("incomplete");
    assertThat(folder.resolve("worker.jsa")).doesNotExist();
  }

  private void build(String classPath) throws InterruptedException {
    assertThat(archives.startBuild(Map.of(WORKER, classPath)).orElseThrow().waitFor()).isZero();
  }

  private Path programJar() throws IOException {
    var jar = cache.resolve("program.jar");
    var name = Program.class.getName().replace('.', '/') + ".class";
    try (var out = new JarOutputStream(Files.newOutputStream(jar));
        var in = Program.class.getResourceAsStream("/" + name)) {
      out.putNextEntry(new JarEntry(name));
      in.transferTo(out);
    }
    return jar;
  }

  private String classLoadingLog(Path jar) throws Exception {
    var command = new ArrayList<>(archives.jvmOptions(WORKER, true));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-Xlog:class+load"));
    command.addAll(List.of("-cp", jar.toString(), Program.class.getName()));
    var jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
    var log = new String(jvm.getInputStream().readAllBytes(), UTF_8);
    assertThat(jvm.waitFor()).isZero();
    return log;
  }
}
