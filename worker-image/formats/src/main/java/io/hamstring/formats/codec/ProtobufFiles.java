package io.hamstring.formats.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.hamstring.formats.schema.SchemaSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Links a Protobuf schema with its references, and with the files that every registry knows. */
final class ProtobufFiles {

  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=]+");
  private static final Pattern BUILT_IN =
      Pattern.compile("(google/protobuf|google/type|confluent/type)/\\w+\\.proto");

  private final Map<String, String> references = new HashMap<>();
  private final Map<String, FileDescriptor> linked = new HashMap<>();

  private ProtobufFiles(SchemaSource source) {
    source.references().forEach(other -> references.put(other.name(), other.text()));
    // Use the library's compiled descriptor.proto, which every file with custom options imports.
    linked.put(DescriptorProtos.getDescriptor().getName(), DescriptorProtos.getDescriptor());
  }

  static FileDescriptor link(SchemaSource source) {
    try {
      return new ProtobufFiles(source).link("schema-" + source.id(), source.text());
    } catch (IOException | DescriptorValidationException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /**
   * Links one file. An unknown import is omitted, which matters only if a field uses one of its
   * types.
   */
  private FileDescriptor link(String name, String text)
      throws IOException, DescriptorValidationException {
    // Some clients register a Base64-encoded FileDescriptorProto instead of the source text.
    var file =
        BASE64.matcher(text).matches()
            ? FileDescriptorProto.parseFrom(Base64.getDecoder().decode(text))
            : ProtobufParser.parse(name, text);
    var result = file.toBuilder().setName(name).clearDependency().clearPublicDependency();
    var imports = new ArrayList<FileDescriptor>();
    for (int i = 0; i < file.getDependencyCount(); i++) {
      var imported = imported(file.getDependency(i));
      if (imported != null) {
        if (file.getPublicDependencyList().contains(i)) {
          result.addPublicDependency(imports.size());
        }
        result.addDependency(imported.getName());
        imports.add(imported);
      }
    }
    result.getMessageTypeBuilderList().forEach(ProtobufFiles::clearExtensions);
    return FileDescriptor.buildFrom(
        result.clearExtension().clearService().build(), imports.toArray(FileDescriptor[]::new));
  }

  private static void clearExtensions(DescriptorProto.Builder message) {
    message.clearExtension().getNestedTypeBuilderList().forEach(ProtobufFiles::clearExtensions);
  }

  private FileDescriptor imported(String name) throws IOException, DescriptorValidationException {
    if (!linked.containsKey(name)) {
      // The null placeholder breaks import cycles.
      linked.put(name, null);
      var text = references.containsKey(name) ? references.get(name) : builtIn(name);
      linked.put(name, text == null ? null : link(name, text));
    }
    return linked.get(name);
  }

  private static String builtIn(String name) throws IOException {
    if (!BUILT_IN.matcher(name).matches()) {
      return null;
    }
    try (var text = ProtobufFiles.class.getClassLoader().getResourceAsStream(name)) {
      return text == null ? null : new String(text.readAllBytes(), UTF_8);
    }
  }
}
