package io.hamstring.crdgenerator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The build step that makes the CRD, its copy in the chart and the API reference from the Java
 * types. These files are checked in, so the step fails if one is out of date, unless it may renew
 * them. It also writes the JSON Schema for the package to the build directory.
 */
public final class CrdGenerator {

  private static final String CRD = "hamstringpipelines.hamstring.io-v1.yml";

  private CrdGenerator() {}

  /** The arguments are the module's folder, its class folder, and whether to renew the files. */
  public static void main(String[] arguments) throws IOException {
    var module = Path.of(arguments[0]);
    var classes = Path.of(arguments[1]);
    var crd = GeneratedCrd.from(classes.resolve("META-INF/fabric8").resolve(CRD));
    Files.writeString(
        classes.resolveSibling("pipeline.schema.json"),
        EditorSchema.of(crd).toPrettyString() + "\n");
    var text = GeneratedCrd.text(crd);
    var files =
        Map.of(
            module.resolve(CRD), text,
            module.resolveSibling("helm/hamstring-operator/files").resolve(CRD), text,
            module.resolve("docs/api-reference.md"),
                ApiReference.of(crd.at("/spec/versions/0/schema/openAPIV3Schema")));
    if (Boolean.parseBoolean(arguments[2])) {
      for (var file : files.entrySet()) {
        Files.writeString(file.getKey(), file.getValue());
      }
      // Maven has already copied the former CRD.
      Files.writeString(classes.resolve("io/hamstring/api").resolve(CRD), text);
    }
    for (var file : files.entrySet()) {
      requireContent(file.getKey(), file.getValue());
    }
  }

  /** Compares lines, because Git may change line endings. */
  private static void requireContent(Path file, String expected) throws IOException {
    if (!Files.exists(file) || !Files.readAllLines(file).equals(expected.lines().toList())) {
      throw new IllegalStateException(
          file
              + " does not match the Java types; renew it with:"
              + " ./mvnw -pl crds process-classes -Dhamstring.renew=true");
    }
  }
}
