package io.hamstring.e2e.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.BuildInfo;
import io.hamstring.e2e.drill.ChangesTestMain;
import java.util.stream.Stream;

/** The built images, and the commands that run programs in them. */
final class Images {

  static final String VERSION = BuildInfo.CURRENT.version();

  private Images() {}

  /** A container that runs a command of {@link ChangesTestMain}. */
  static ObjectNode program(int heapMebibytes, String... arguments) {
    var container = Manifest.parse("resources: {requests: {cpu: 50m}}");
    var command = java("-Xmx" + heapMebibytes + "m", ChangesTestMain.class.getName());
    Stream.of(arguments).forEach(command::add);
    return container.put("image", "hamstring-samples:" + VERSION).set("command", command);
  }

  static ArrayNode java(String... arguments) {
    var command = JsonNodeFactory.instance.arrayNode().add("/opt/java/bin/java");
    command.add("-XX:+UseSerialGC").add("-XX:TieredStopAtLevel=1").add("-XX:-UsePerfData");
    command.add("-cp").add("/app/classpath/*:/app/libs/*");
    Stream.of(arguments).forEach(command::add);
    return command;
  }
}
