package io.hamstring.operator.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.UrlPasswords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads users' YAML files for all commands, as YAML 1.1 with aliases and merge keys, except that
 * dates and times remain strings. A file that exceeds the {@link YamlLimits} is rejected.
 */
public final class YamlReader {

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Detects a Secret in the raw text, because a file with a syntax error has no parsed documents.
   */
  private static final Pattern SECRET = Pattern.compile("(?i)kind\\W{1,9}secret\\b");

  /** The program whose way of reading YAML this reader follows. */
  private enum Dialect {
    /**
     * Reads {@code y} and {@code n} as booleans, rejects duplicate keys, and unpacks a {@code
     * List}.
     */
    KUBECTL,
    /** The last value of a repeated key counts. */
    HAMSTRING
  }

  private final String file;
  private final Dialect dialect;
  private final YamlLimits limits = new YamlLimits();
  private final Scalars scalars = new Scalars();

  private YamlReader(String file, Dialect dialect) {
    this.file = file;
    this.dialect = dialect;
  }

  /**
   * Reads all documents of a file as kubectl does. Each item of a Kubernetes {@code List} is a
   * document.
   *
   * @throws IOException if it is invalid; the message names the file and the line
   */
  public static List<YamlDocument> read(Path file) throws IOException {
    try (var content = Files.newInputStream(file)) {
      return read(file.toString(), content);
    }
  }

  /**
   * Reads all documents of a stream as kubectl does. Error messages refer to the stream as {@code
   * file}.
   */
  public static List<YamlDocument> read(String file, InputStream content) throws IOException {
    return new YamlReader(file, Dialect.KUBECTL).documents(content);
  }

  /**
   * Reads a configuration as HAMSTRING does. An empty configuration yields a {@link MissingNode}.
   */
  public static JsonNode readConfig(String file, InputStream content) throws IOException {
    var documents =
        new YamlReader(file, Dialect.HAMSTRING)
            .documents(content).stream()
                .map(YamlDocument::content)
                .filter(document -> !document.isNull())
                .toList();
    if (documents.size() > 1) {
      throw new IOException(file + " has several YAML documents; keep only the configuration");
    }
    return documents.isEmpty() ? MissingNode.getInstance() : documents.getFirst();
  }

  private List<YamlDocument> documents(InputStream content) throws IOException {
    var text = YamlTabs.replace(YamlText.read(file, content));
    var composer = new Composer(YamlLimits.parserOf(text), new Resolver(), YamlLimits.options());
    var documents = new ArrayList<YamlDocument>();
    try {
      while (composer.checkNode()) {
        for (var node : objects(composer.getNode())) {
          var tree = new Tree();
          documents.add(new YamlDocument(tree.convert(node, "", 0), tree.lines, tree.emptyFields));
        }
      }
    } catch (YamlLimits.ExceededException e) {
      throw new IOException(file + " is too large: " + e.getMessage(), e);
    } catch (MarkedYAMLException e) {
      var reason = explain(e, SECRET.matcher(text).find() || UrlPasswords.occurIn(text));
      throw new IOException(
          "%s is not valid YAML: line %d: %s"
              .formatted(file, e.getProblemMark().getLine() + 1, reason),
          e);
    } catch (YAMLException e) {
      throw new IOException(file + " is not valid YAML: " + e.getMessage(), e);
    }
    return documents;
  }

  /**
   * Describes a syntax error. The description does not quote a file that contains a Secret or a URL
   * with a password, because error messages end up in CI logs.
   */
  private static String explain(MarkedYAMLException error, boolean hasSecret) {
    var problem = String.valueOf(error.getProblem());
    if (!hasSecret) {
      // The mistake can be at the start of what the parser was reading.
      var context =
          error.getContext() == null || error.getContextMark() == null
              ? ""
              : " %s from line %d"
                  .formatted(error.getContext(), error.getContextMark().getLine() + 1);
      return "%s%s; check the indentation, dashes, spaces and quotes here:%n%s"
          .formatted(problem, context, error.getProblemMark().get_snippet());
    }
    // The parser mistakes a value that begins with * or ! for an alias or a tag, and quotes it in
    // its message.
    return problem.contains("alias") || problem.contains("tag")
        ? "put a value that begins with * or ! in quotes"
        : problem
            + "; check the indentation and quotes near column "
            + (error.getProblemMark().getColumn() + 1);
  }

  private List<Node> objects(Node root) {
    if (dialect == Dialect.KUBECTL && root instanceof MappingNode mapping) {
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

  private IOException invalid(Node node, String reason) {
    return new IOException(file + " is not valid YAML: line " + line(node) + ": " + reason);
  }

  private static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  /** Converts one document, and remembers the line of each field. */
  private final class Tree {

    private final Map<String, Integer> lines = new HashMap<>();
    private final List<YamlDocument.EmptyField> emptyFields = new ArrayList<>();

    JsonNode convert(Node node, String path, int depth) throws IOException {
      limits.countValue(node.getStartMark(), path, depth);
      lines.putIfAbsent(path, line(node));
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
      return JSON.valueToTree(scalar((ScalarNode) node));
    }

    private ObjectNode object(MappingNode mapping, String prefix, int depth) throws IOException {
      var object = JSON.createObjectNode();
      for (var field : fields(mapping, prefix, depth).entrySet()) {
        var path = prefix + field.getKey();
        lines.put(path, line(field.getValue().getKeyNode()));
        var value = convert(field.getValue().getValueNode(), path, depth + 1);
        if (value.isNull()) {
          emptyFields.add(new YamlDocument.EmptyField(prefix, field.getKey()));
        } else {
          object.set(field.getKey(), value);
        }
      }
      return object;
    }

    /**
     * The mapping's own fields, and those that it merges in. Merge keys are resolved here, because
     * the parser would resolve them without a limit.
     */
    private Map<String, NodeTuple> fields(MappingNode mapping, String prefix, int depth)
        throws IOException {
      var fields = new LinkedHashMap<String, NodeTuple>();
      var merged = new ArrayList<Node>();
      for (var field : mapping.getValue()) {
        if (!(field.getKeyNode() instanceof ScalarNode key)) {
          throw invalid(
              field.getKeyNode(), "a key must be a string; put values such as {{ x }} in quotes");
        }
        if (Tag.MERGE.equals(key.getTag())) {
          var value = field.getValueNode();
          merged.addAll(value instanceof SequenceNode list ? list.getValue() : List.of(value));
          continue;
        }
        var name = String.valueOf(scalar(key));
        var earlier = fields.put(name, field);
        if (earlier != null && dialect == Dialect.KUBECTL) {
          throw invalid(
              key,
              ("%s is also set in line %d; add a dash if a new list item starts here, or remove"
                      + " the duplicate key")
                  .formatted(prefix + name, line(earlier.getKeyNode())));
        }
      }
      for (var source : merged) {
        merge(source, fields, prefix, depth + 1);
      }
      return fields;
    }

    private void merge(Node source, Map<String, NodeTuple> fields, String prefix, int depth)
        throws IOException {
      limits.countValue(source.getStartMark(), "", depth);
      if (!(source instanceof MappingNode mapping)) {
        throw invalid(source, "<< must refer to a mapping, or to a list of mappings");
      }
      fields(mapping, prefix, depth).forEach(fields::putIfAbsent);
    }

    private Object scalar(ScalarNode node) throws IOException {
      var text = node.getValue();
      // An empty string counts too, because it also takes time to process.
      limits.countText(node.getStartMark(), text.length() + 1);
      if (dialect == Dialect.KUBECTL && node.isPlain() && text.matches("[yYnN]")) {
        return "y".equalsIgnoreCase(text);
      }
      try {
        return scalars.valueOf(node);
      } catch (IllegalArgumentException | ClassCastException otherType) {
        throw invalid(node, "the value does not match its tag; quote the value and remove the tag");
      }
    }
  }

  /** Converts scalar nodes to typed values. */
  private static final class Scalars extends SafeConstructor {

    /**
     * The maximum length of a number. Longer text stays a string, because converting it would be
     * slow.
     */
    private static final int MAX_NUMBER = 1_024;

    private Scalars() {
      super(new LoaderOptions());
    }

    Object valueOf(ScalarNode node) {
      var text = node.getValue();
      if (Tag.TIMESTAMP.equals(node.getTag()) || text.contains(":") || text.length() > MAX_NUMBER) {
        return text;
      }
      var value = getConstructor(node).construct(node);
      if (value instanceof Double number && number == number.intValue()) {
        return number.intValue();
      }
      return value;
    }
  }
}
