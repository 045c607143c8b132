package io.hamstring.operator.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cause that the status shows for a JVM that exits before {@code main}. */
class TerminationMessageTest {

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          JDK_JAVA_OPTIONS  | -XX:MaxRamPercentage=60       | Unrecognized VM option 'MaxRamPercentage=60'
          JAVA_TOOL_OPTIONS | -Xmx1q                        | Invalid maximum heap size: -Xmx1q
          _JAVA_OPTIONS     | -Xms2g -Xmx1g                 | Initial heap size set to a larger value
          JAVA_TOOL_OPTIONS | -javaagent:none.jar           | JAR manifest missing : none.jar
          JDK_JAVA_OPTIONS  | -XX:+UseG1GC -XX:+UseSerialGC | Multiple garbage collectors selected
          """)
  void invalidOptionIsNamedWithoutTheOtherOptions(String variable, String option, String cause)
      throws IOException {
    var java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-version");
    java.environment().put(variable, "-Dpassword=hunter2\n" + option + "\n-Dtoken=hunter2");
    try (var output = java.redirectErrorStream(true).start().getInputStream()) {
      var log = new String(output.readAllBytes(), StandardCharsets.UTF_8);

      assertThat(TerminationMessage.problemIn(log).orElseThrow())
          .contains(cause)
          .doesNotContain("hunter2");
    }
  }

  @Test
  void failedAgentIsDescribedByItsExceptions() {
    // The output of Java 25, without most frames.
    var log =
        """
        NOTE: Picked up JDK_JAVA_OPTIONS: -javaagent:a.jar
        Exception in thread "main" java.lang.reflect.InvocationTargetException
        \tat java.base/java.lang.reflect.Method.invoke(Method.java:565)
        Caused by: java.lang.IllegalArgumentException: no config file
        \tat A.premain(A.java:1)
        Caused by: java.io.IOException: missing
        \t... 5 more
        *** java.lang.instrument ASSERTION FAILED ***: "success" with message invokeJavaAgentMainMethod failed at src/java.instrument/share/native/libinstrument/JPLISAgent.c line: 466
        FATAL ERROR in native method: processing of -javaagent failed, processJavaStart failed
        Native frames: (J=compiled Java code, j=interpreted, Vv=VM code, C=native code)
        V  [libjvm.so+0xa410de]  JavaThread::print_jni_stack()+0xfe
        C  [libjli.so+0xed89]  ThreadJavaMain+0x9
        """;

    assertThat(TerminationMessage.problemIn(log))
        .contains(
            "Caused by: java.lang.IllegalArgumentException: no config file;"
                + " Caused by: java.io.IOException: missing");
  }

  @Test
  void optionsAreNotShownIfNothingFollowsThemOrTheKubeletHasCutThem() {
    assertThat(TerminationMessage.problemIn("Picked up JAVA_TOOL_OPTIONS: -Dpassword=hunter2\n"))
        .isEmpty();

    var log =
        "Picked up JAVA_TOOL_OPTIONS: "
            + "-Dpassword=hunter2 ".repeat(200)
            + "\nUnrecognized option: --bad\nError: Could not create the Java Virtual Machine.\n";
    assertThat(TerminationMessage.problemIn(log.substring(log.length() - 2048)))
        .contains("Unrecognized option: --bad");
  }

  @Test
  void otherProgramsAreDescribedByTheirLastLine() {
    assertThat(TerminationMessage.problemIn("starting\n--port is required\n"))
        .contains("--port is required");
  }

  @Test
  void workerThatHasStartedLeavesNoText() {
    assertThat(TerminationMessage.problemIn("{}")).isEmpty();
    assertThat(TerminationMessage.restartIn("{}")).isZero();
  }
}
