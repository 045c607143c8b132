import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds what an image contains besides jars to a bill of materials in the format CycloneDX.
 *
 * <pre>
 * BillOfMaterials.java FROM TO PART...
 *   --java=FILE        the file "release" of a Java runtime
 *   --glibc=VERSION    the C library
 *   --base=IMAGE       the base image
 *   --packages=FOLDER  has the files "os-release" and, from dpkg, "status"
 * </pre>
 */
final class BillOfMaterials {

  private final ArrayNode components;

  private BillOfMaterials(ArrayNode components) {
    this.components = components;
  }

  public static void main(String[] arguments) throws IOException {
    var json = new ObjectMapper();
    var document = json.readTree(Path.of(arguments[0]).toFile());
    var bill = new BillOfMaterials(document.withArray("components"));
    for (var part : List.of(arguments).subList(2, arguments.length)) {
      var option = part.split("=", 2);
      switch (option[0]) {
        case "--java" -> bill.addJava(Path.of(option[1]));
        case "--glibc" -> bill.addProduct("library", "gnu", "glibc", option[1]);
        case "--base" -> bill.add("container", option[1]);
        case "--packages" -> bill.addPackages(Path.of(option[1]));
        default -> throw new IllegalArgumentException("unknown option " + part);
      }
    }
    json.writerWithDefaultPrettyPrinter().writeValue(Path.of(arguments[1]).toFile(), document);
  }

  private ObjectNode add(String type, String name) {
    return components.addObject().put("type", type).put("name", name);
  }

  /** Scanners find the vulnerabilities of software without a package by its CPE. */
  private void addProduct(String type, String vendor, String name, String version) {
    add(type, name)
        .put("version", version)
        .put("purl", "pkg:generic/%s/%s@%s".formatted(vendor, name, version))
        .put("cpe", "cpe:2.3:a:%s:%s:%s:*:*:*:*:*:*:*".formatted(vendor, name, version));
  }

  private void addJava(Path release) throws IOException {
    var version = fields(Files.readString(release), "=").get("JAVA_VERSION");
    addProduct("platform", "oracle", "openjdk", version);
  }

  private void addPackages(Path folder) throws IOException {
    var system = fields(Files.readString(folder.resolve("os-release")), "=");
    var version = system.getOrDefault("VERSION_ID", "unknown");
    add("operating-system", system.get("ID")).put("version", version);
    for (var paragraph : Files.readString(folder.resolve("status")).split("\n\n+")) {
      var entry = fields(paragraph, ": ");
      // The list also has packages that were removed, and distroless images name no status.
      if (entry.containsKey("Package")
          && entry.getOrDefault("Status", " installed").endsWith(" installed")) {
        addPackage(entry, system.get("ID"), version);
      }
    }
  }

  private void addPackage(Map<String, String> entry, String system, String systemVersion) {
    var name = entry.get("Package");
    // Advisories name the source package, such as glibc for libc6.
    var source = entry.getOrDefault("Source", name).split(" ")[0];
    var url =
        "pkg:deb/%1$s/%3$s@%4$s?arch=%5$s&distro=%1$s-%2$s&upstream=%6$s"
            .formatted(
                system,
                systemVersion,
                encoded(name),
                encoded(entry.get("Version")),
                entry.get("Architecture"),
                encoded(source));
    add("library", name).put("version", entry.get("Version")).put("purl", url);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static Map<String, String> fields(String text, String separator) {
    var fields = new HashMap<String, String>();
    text.lines()
        .map(line -> line.split(separator, 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> fields.put(parts[0], parts[1].replace("\"", "")));
    return fields;
  }
}
