package io.hamstring.localrun.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads YAML as kubectl does: version 1.1 with aliases and merges, but dates and times stay text.
 */
public final class YamlReader {

  private static final ObjectMapper JSON = new ObjectMapper();

  // An alias can contain itself, or multiply the size of a document.
  private static final int MAX_DEPTH = 100;
  private static final int MAX_FIELDS = 100_000;

  private final String file;
  private final Map<String, Integer> lines = new HashMap<>();
  private final Scalars scalars = new Scalars();

  private YamlReader(String file) {
    this.file = file;
  }

  /**
   * Reads all documents of a file. Each item of a Kubernetes {@code List} is a document.
   *
   * @throws IOException if it is invalid; the message names the file and the line
   */
  public static List<YamlDocument> read(Path file) throws IOException {
    try (var content = Files.newInputStream(file)) {
      return read(file.toString(), content);
    }
  }

  /** Reads all documents of a stream. Messages call it {@code file}. */
  public static List<YamlDocument> read(String file, InputStream content) throws IOException {
    var options = new LoaderOptions();
    options.setMergeOnCompose(true);
    options.setMaxAliasesForCollections(MAX_FIELDS);
    var documents = new ArrayList<YamlDocument>();
    try {
      for (var root : new Yaml(options).composeAll(new StringReader(text(file, content)))) {
        for (var node : objects(root)) {
          var reader = new YamlReader(file);
          documents.add(new YamlDocument(reader.convert(node, "", 0), reader.lines));
        }
      }
    } catch (MarkedYAMLException e) {
      throw new IOException(
          "%s is not valid YAML: line %d: %s; check the indentation and quotes here:%n%s"
              .formatted(
                  file,
                  e.getProblemMark().getLine() + 1,
                  e.getProblem(),
                  e.getProblemMark().get_snippet()),
          e);
    } catch (YAMLException | NumberFormatException e) {
      throw new IOException(file + " is not valid YAML: " + e.getMessage(), e);
    }
    return documents;
  }

  private static String text(String file, InputStream bytes) throws IOException {
    var content = new StringWriter();
    try (var reader = new UnicodeReader(bytes)) {
      reader.transferTo(content);
    } catch (CharacterCodingException e) {
      throw new IOException(file + " has an unknown encoding; save it as UTF-8", e);
    }
    var text = content.toString();
    // JSON may be indented with tabs, which YAML does not allow.
    return text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text;
  }

  private static List<Node> objects(Node root) {
    if (root instanceof MappingNode mapping) {
      for (var field : mapping.getValue()) {
        if (field.getKeyNode() instanceof ScalarNode key
            && "items".equals(key.getValue())
            && field.getValueNode() instanceof SequenceNode items) {
          return items.getValue();
        }
      }
    }
    return List.of(root);
  }

  private JsonNode convert(Node node, String path, int depth) throws IOException {
    lines.putIfAbsent(path, line(node));
    if (depth > MAX_DEPTH || lines.size() > MAX_FIELDS) {
      throw invalid(node, "the document is too large or too deep; does an alias contain itself?");
    }
    if (node instanceof MappingNode mapping) {
      return object(mapping, path.isEmpty() ? "" : path + ".", depth);
    }
    if (node instanceof SequenceNode sequence) {
      var list = JSON.createArrayNode();
      for (var item : sequence.getValue()) {
        list.add(convert(item, path + "[" + list.size() + "]", depth + 1));
      }
      return list;
    }
    return JSON.valueToTree(scalars.valueOf((ScalarNode) node));
  }

  private ObjectNode object(MappingNode mapping, String prefix, int depth) throws IOException {
    var object = JSON.createObjectNode();
    for (var field : mapping.getValue()) {
      if (!(field.getKeyNode() instanceof ScalarNode key)) {
        throw invalid(
            field.getKeyNode(), "a key must be a text; put values such as {{ x }} in quotes");
      }
      var name = String.valueOf(scalars.valueOf(key));
      var path = prefix + name;
      if (object.has(name)) {
        throw invalid(
            key, path + " is also set in line " + lines.get(path) + "; remove one of them");
      }
      lines.put(path, line(key));
      object.set(name, convert(field.getValueNode(), path, depth + 1));
    }
    // Kubernetes treats a field without a value as absent.
    return object.removeNulls();
  }

  private IOException invalid(Node node, String reason) {
    return new IOException(file + " is not valid YAML: line " + line(node) + ": " + reason);
  }

  private static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  /** Gives single values the types that they have for kubectl. */
  private static final class Scalars extends SafeConstructor {

    Scalars() {
      super(new LoaderOptions());
    }

    Object valueOf(ScalarNode node) {
      var text = node.getValue();
      if (node.isPlain() && text.matches("[yYnN]")) {
        return "y".equalsIgnoreCase(text);
      }
      if (Tag.TIMESTAMP.equals(node.getTag()) || text.contains(":")) {
        return text;
      }
      var value = constructObject(node);
      if (value instanceof Double number && number == number.intValue()) {
        return number.intValue();
      }
      return value;
    }
  }
}
