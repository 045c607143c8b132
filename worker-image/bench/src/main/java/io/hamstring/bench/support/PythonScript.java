package io.hamstring.bench.support;

import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Stream;

/** A Python stage in a directory with the {@code sidecar.py} that {@code hamstring new} writes. */
public record PythonScript(Path file) {

  public static final String PYTHON = "python3";

  private static final String SERVER = "operator/cli/src/package/templates/python/sidecar.py";

  /** Copies a resource of {@code owner}, and the {@code sidecar.py} of a source checkout. */
  public static PythonScript copy(Class<?> owner, String resource, Path checkout, Path folder)
      throws IOException {
    var script = folder.resolve(resource);
    try (var source = owner.getResourceAsStream(resource)) {
      Files.copy(source, script, StandardCopyOption.REPLACE_EXISTING);
    }
    Files.copy(
        checkout.resolve(SERVER),
        folder.resolve("sidecar.py"),
        StandardCopyOption.REPLACE_EXISTING);
    return new PythonScript(script);
  }

  public ProcessBuilder command(String... arguments) {
    var words = Stream.concat(Stream.of(PYTHON, file.toString()), Stream.of(arguments));
    return new ProcessBuilder(words.toList()).redirectError(Redirect.INHERIT);
  }

  /** Starts the script as a sidecar, with additional environment variables. */
  public ChildProcess serve(int port, Map<String, String> variables, String... arguments)
      throws IOException {
    var command = command(arguments);
    command.environment().put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, String.valueOf(port));
    command.environment().putAll(variables);
    return ChildProcess.start(command);
  }
}
