package io.hamstring.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.stage.StatefulRecordProcessor;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import javax.tools.ToolProvider;

/** Compiles the Java stages that the manual prints. */
final class ExampleStages {

  private static final String IMPORTS =
      "import io.hamstring.stage.*; import io.hamstring.stage.Timer; import java.nio.charset.*; import java.time.*; import java.util.*; import com.fasterxml.jackson.databind.*;\n";

  private ExampleStages() {}

  /** Compiles the first Java block of {@code markdown} in {@code folder}, and instantiates it. */
  static Object compileFirst(String markdown, String className, Path folder) throws Exception {
    return compile(firstBlock(markdown), className, folder);
  }

  static String firstBlock(String markdown) {
    return markdown.split("```java\n", 2)[1].split("```", 2)[0];
  }

  /** Compiles a class that has no imports in {@code folder}, and instantiates it. */
  static Object compile(String example, String className, Path folder) throws Exception {
    var source = folder.resolve(className + ".java");
    Files.writeString(source, IMPORTS + example);
    var libraries = new StringJoiner(File.pathSeparator);
    for (var type :
        List.of(
            StatefulRecordProcessor.class,
            ObjectMapper.class,
            JsonParser.class,
            JsonProperty.class)) {
      var location = type.getProtectionDomain().getCodeSource().getLocation();
      libraries.add(Path.of(location.toURI()).toString());
    }
    String[] arguments = {"-proc:none", "-cp", libraries.toString(), source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

    URL[] classPath = {folder.toUri().toURL()};
    try (var loader = new URLClassLoader(classPath, ExampleStages.class.getClassLoader())) {
      var stage = loader.loadClass(className);
      // A closed loader cannot load the stage's nested classes.
      stage.getDeclaredClasses();
      return stage.getConstructor().newInstance();
    }
  }
}
