package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the CRD that users install. */
final class CheckedInCrd {

  private CheckedInCrd() {}

  static JsonNode read() throws IOException {
    return new YAMLMapper()
        .readTree(Files.readString(Path.of("hamstringpipelines.hamstring.io-v1.yml")));
  }
}
