import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Lists the libraries that the package or an image ships, in {@code THIRD-PARTY-NOTICES.txt} and
 * {@code bom.json}. It fails for a library whose licence is unknown.
 *
 * <pre>
 * ThirdPartyNotices.java FOLDER JARS BILL...
 *   FOLDER  gets both files
 *   JARS    the shipped jars, as a class path
 *   BILL    Maven's bills of materials, which describe these jars; the first one names the product
 * </pre>
 */
final class ThirdPartyNotices {

  private static final String OUR_PREFIX = "hamstring-";
  private static final String ISOLATED_LIBRARIES = "META-INF/hamstring/isolated/libraries.txt";
  private static final Pattern COORDINATES = Pattern.compile("[\\w.-]+:([\\w.-]+):jar:([\\w.-]+)");
  private static final Pattern NOTICE =
      Pattern.compile("(?i)(?!.*(\\.class|/)$)(.*[/-])?(licen[cs]e|notice|copying).*");
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Libraries by the usual name of their jar. */
  private final Map<String, JsonNode> known = new TreeMap<>();

  private final Map<String, JsonNode> shipped = new TreeMap<>();
  private final Map<String, Set<String>> sourcesByText = new LinkedHashMap<>();

  private ThirdPartyNotices() {}

  public static void main(String[] arguments) throws IOException {
    var notices = new ThirdPartyNotices();
    for (var bill : List.of(arguments).subList(2, arguments.length)) {
      for (var library : JSON.readTree(new File(bill)).path("components")) {
        notices.known.putIfAbsent(
            jarName(library.get("name").asText(), library.get("version").asText()), library);
      }
    }
    for (var jar : arguments[1].split(File.pathSeparator)) {
      notices.addJar(new File(jar));
    }
    Files.writeString(Path.of(arguments[0], "THIRD-PARTY-NOTICES.txt"), notices.text());
    JSON.writerWithDefaultPrettyPrinter()
        .writeValue(new File(arguments[0], "bom.json"), notices.bill(new File(arguments[2])));
  }

  private static String jarName(String artifact, String version) {
    return artifact + "-" + version + ".jar";
  }

  private void addJar(File file) throws IOException {
    addLibrary(file.getName());
    try (var jar = new ZipFile(file)) {
      for (var entry : Collections.list(jar.entries())) {
        if (entry.getName().equals(ISOLATED_LIBRARIES)) {
          COORDINATES
              .matcher(read(jar, entry))
              .results()
              .forEach(library -> addLibrary(jarName(library.group(1), library.group(2))));
        } else if (NOTICE.matcher(entry.getName()).matches()) {
          addText(read(jar, entry), file.getName() + ": " + entry.getName());
        }
      }
    }
  }

  private static String read(ZipFile jar, ZipEntry entry) throws IOException {
    try (var content = jar.getInputStream(entry)) {
      return new String(content.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void addLibrary(String jar) {
    var library = known.get(jar);
    if (library == null || library.path("licenses").isEmpty()) {
      throw new IllegalStateException(
          "Maven knows no licence of "
              + jar
              + "; if it is left from an earlier build, run ./mvnw clean");
    }
    shipped.put(jar, library);
    for (var licence : library.findValues("license")) {
      // The texts would make the bill of materials ten times as large.
      var text = ((ObjectNode) licence).remove("text");
      if (text != null) {
        var bytes = Base64.getDecoder().decode(text.get("content").asText());
        addText(
            new String(bytes, StandardCharsets.UTF_8), "The licence " + licence.get("id").asText());
      }
    }
  }

  private void addText(String text, String source) {
    sourcesByText
        .computeIfAbsent(text.replace("\r", "").strip(), key -> new TreeSet<>())
        .add(source);
  }

  private String text() {
    var lines = new ArrayList<String>();
    lines.add("Hamstring contains these libraries. Their licences and notices follow the list.");
    lines.add("Maven Central has their sources under the same coordinates.");
    shipped.forEach(
        (jar, library) -> {
          if (!jar.startsWith(OUR_PREFIX)) {
            lines.add("\n" + jar + " (" + library.get("group").asText() + ")");
            library.get("licenses").forEach(choice -> lines.add("  " + describe(choice)));
          }
        });
    sourcesByText.forEach(
        (text, sources) -> {
          lines.add("\n" + "=".repeat(100));
          lines.addAll(sources);
          lines.add("\n" + text);
        });
    return String.join("\n", lines) + "\n";
  }

  private static String describe(JsonNode choice) {
    if (choice.has("expression")) {
      return choice.get("expression").asText();
    }
    var licence = choice.get("license");
    var name = licence.get(licence.has("id") ? "id" : "name").asText();
    return licence.has("url") ? name + ", " + licence.get("url").asText() : name;
  }

  /** The product's bill, with exactly the shipped libraries. */
  private JsonNode bill(File product) throws IOException {
    var bill = (ObjectNode) JSON.readTree(product);
    bill.putArray("components").addAll(shipped.values());
    var references = new HashSet<>(bill.findValues("bom-ref"));
    bill.withArray("dependencies").removeIf(entry -> !references.contains(entry.get("ref")));
    for (var entry : bill.get("dependencies")) {
      entry.withArrayProperty("dependsOn").removeIf(Predicate.not(references::contains));
    }
    return bill;
  }
}
