package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A response of kube-apiserver 1.36 from the folder {@code kube-apiserver}.
 *
 * @param name name in the recording
 * @param target path and query string of the request
 */
record RecordedExchange(String name, String target, Response response) {

  private static final Path FOLDER = Path.of("src/test/resources/kube-apiserver");
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * A response.
   *
   * @param body JSON, or a text node with any other body; a missing node for a watch
   * @param events the events of a watch
   * @param ended whether the server ended a watch
   */
  record Response(
      int status,
      Map<String, String> headers,
      JsonNode body,
      List<JsonNode> events,
      boolean ended) {

    boolean isWatch() {
      return body.isMissingNode();
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** Reads all exchanges of one file. */
  static List<RecordedExchange> of(String file) {
    try {
      return Stream.of(Files.readString(FOLDER.resolve(file + ".txt")).split("(?m)^### "))
          .filter(text -> !text.isBlank())
          .map(text -> parse(text.strip()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RecordedExchange parse(String text) {
    var name = text.lines().findFirst().orElseThrow();
    var parts = text.substring(name.length()).strip().split("(?m)^=== .* s$", 2);
    var request = Message.of(parts[0].replaceAll("(?m)^#.*\n", ""));
    var line = request.first().split(" ");
    return new RecordedExchange(name, line[1], response(parts[1]));
  }

  private static Response response(String text) {
    var message = Message.of(text);
    var status = Integer.parseInt(message.first().split(" ")[1]);
    var lines = message.body().lines().toList();
    if (lines.isEmpty() || !lines.get(lines.size() - 1).startsWith("=== ")) {
      return new Response(status, message.headers(), json(message.body()), List.of(), false);
    }
    return new Response(
        status,
        message.headers(),
        JSON.missingNode(),
        lines.stream()
            .filter(line -> line.startsWith("+"))
            .map(line -> json(line.substring(line.indexOf(' ') + 1)))
            .toList(),
        message.body().endsWith("the server ended the answer"));
  }

  /** Parses {@code text} as JSON, or returns it as a text node. */
  static JsonNode json(String text) {
    try {
      return text.startsWith("{")
          ? JSON.readTree(text)
          : JsonNodeFactory.instance.textNode(text.strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A request or response: its first line, headers and body. */
  private record Message(String first, Map<String, String> headers, String body) {

    static Message of(String text) {
      var parts = text.strip().split("\n\n", 2);
      var lines = parts[0].lines().toList();
      var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
      for (var line : lines.subList(1, lines.size())) {
        headers.put(line.split(": ", 2)[0], line.split(": ", 2)[1]);
      }
      return new Message(lines.get(0), headers, parts.length > 1 ? parts[1] : "");
    }
  }
}
