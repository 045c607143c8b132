package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.NodePath;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.codec.JsonSchemaBranchIndex.Branch;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.Decoded;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.Original;
import io.hamstring.formats.schema.SchemaSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The codec for JSON Schema, which passes the JSON through. Outputs are validated, and with mapping
 * v1 so are inputs.
 */
final class JsonSchemaCodec implements Codec {

  /**
   * How many times null members are removed from an invalid output before it is rejected. The
   * number is limited because the whole output is validated again after each removal.
   */
  private static final int MAX_REMOVALS = 200;

  private static final Set<String> UNKNOWN_MEMBER =
      Set.of("additionalProperties", "unevaluatedProperties");

  private final Schema schema;
  private final Mapping mapping;
  private final String title;

  /** The branches of the schema's top-level {@code oneOf} or {@code anyOf}. */
  private final JsonSchemaBranchIndex branches;

  /** The name of each branch, or null if it has none. */
  private final List<String> branchNames = new ArrayList<>();

  private final Set<String> types;
  private final Set<String> propertyNames;
  private final boolean hasPatternProperties;
  private volatile boolean hasRefusedInput;

  JsonSchemaCodec(SchemaSource source, Mapping mapping) {
    this.mapping = mapping;
    var registry =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7,
            builder ->
                builder
                    .dialectRegistry(JsonSchemaUnion.dialects())
                    .schemaLoader(loader -> loader.fetchRemoteResources(false))
                    .schemas(address -> JsonSchemaOutline.textAt(address, source)));
    schema = registry.getSchema(SchemaLocation.of(JsonSchemaOutline.LOCATION));
    schema.initializeValidators();
    var outline = new JsonSchemaOutline(source);
    title = outline.title();
    types = outline.types();
    propertyNames = outline.propertyNames();
    hasPatternProperties = outline.hasPatternProperties();
    var keyword = JsonSchemaOutline.unionKeyword(schema.getSchemaNode());
    var union = schema.getSchemaNode().path(keyword);
    var schemas = new ArrayList<Schema>();
    for (int i = 0; union.isArray() && i < union.size(); i++) {
      var branch = schema.getSubSchema(SchemaLocation.Fragment.of("/" + keyword + "/" + i));
      branch.initializeValidators();
      schemas.add(branch);
      branchNames.add(outline.nameOf(union.get(i)));
    }
    branches = new JsonSchemaBranchIndex(schemas);
  }

  @Override
  public Decoded toJson(byte[] bytes, int offset) throws MismatchException {
    var json = BoundedJson.read(bytes, offset);
    var validation = new JsonSchemaValidation(json, bytes.length - offset);
    var error = mapping == Mapping.V1 ? validation.firstError(schema) : null;
    if (error != null) {
      hasRefusedInput = true;
      throw mismatch(error);
    }
    return new Decoded(Arrays.copyOfRange(bytes, offset, bytes.length), typeName(json, validation));
  }

  /**
   * Returns the type name of a document: the name of the branch that its constant members select or
   * of the only branch that it matches, or else the schema's title. If no branch matches, null
   * members are removed and the branches are tried again, because inputs may have nulls that their
   * branch does not allow.
   */
  private String typeName(JsonNode json, JsonSchemaValidation validation) throws MismatchException {
    var candidates = branches.candidatesFor(json);
    if (candidates.size() == 1 && candidates.getFirst().constants().areIn(json)) {
      var name = nameOf(candidates.getFirst());
      return name == null ? title : name;
    }
    var named = candidates.stream().filter(branch -> nameOf(branch) != null).toList();
    var fitting = matching(named, validation);
    if (fitting.isEmpty() && !named.isEmpty() && removeNulls(json, _ -> true)) {
      fitting = matching(named, validation);
    }
    return fitting.size() == 1 ? nameOf(fitting.getFirst()) : title;
  }

  private String nameOf(Branch branch) {
    return branchNames.get(branch.position());
  }

  private static List<Branch> matching(List<Branch> candidates, JsonSchemaValidation validation)
      throws MismatchException {
    var fitting = new ArrayList<Branch>();
    for (var branch : candidates) {
      if (validation.firstError(branch.schema()) == null) {
        fitting.add(branch);
      }
    }
    return fitting;
  }

  @Override
  public byte[] fromJson(byte[] bytes, Original original) throws MismatchException {
    var json = BoundedJson.read(bytes, 0);
    var validation = new JsonSchemaValidation(json, bytes.length);
    var first = validation.firstError(schema);
    int removals = 0;
    for (var error = first; error != null; error = validation.firstError(schema)) {
      if (++removals > MAX_REMOVALS || !removeNullsOf(error, json)) {
        // Removing a required member that was null turns a "type" error into a "required" error.
        // Report the "type" error, which describes what the stage wrote.
        throw mismatch(
            "required".equals(error.getKeyword()) && "type".equals(first.getKeyword())
                ? first
                : error);
      }
    }
    return first == null ? bytes : BoundedJson.write(bytes.length, json);
  }

  /** Removes members that are null and have caused an error. Returns whether there were any. */
  private boolean removeNullsOf(Error error, JsonNode json) {
    var place = error.getInstanceLocation();
    if (isInUnion(error)) {
      // Within a union, first remove only null members that no branch declares, because such
      // members do not distinguish the branches.
      if (editAt(
          json, place, 0, part -> removeNulls(part, name -> !propertyNames.contains(name)))) {
        return true;
      }
    } else if (UNKNOWN_MEMBER.contains(String.valueOf(error.getKeyword()))) {
      return editAt(json, place, 0, part -> removeNull(part, error.getProperty()));
    }
    return mapping != Mapping.V1
        && place.getNameCount() > 0
        && editAt(
            json,
            place.getParent(),
            0,
            part -> removeNull(part, place.getName(place.getNameCount() - 1)));
  }

  private static boolean isInUnion(Error error) {
    return error.getEvaluationPath().contains("oneOf")
        || error.getEvaluationPath().contains("anyOf");
  }

  /**
   * Applies an edit to the JSON at a path. If the path leads through an array, the edit is applied
   * to all items, so that the output is not validated again for each item.
   */
  private static boolean editAt(JsonNode json, NodePath path, int depth, Predicate<JsonNode> edit) {
    if (depth == path.getNameCount()) {
      return edit.test(json);
    }
    boolean hasChanged = false;
    for (var part : json.isArray() ? json : List.of(json.path(path.getName(depth)))) {
      hasChanged |= editAt(part, path, depth + 1, edit);
    }
    return hasChanged;
  }

  private static boolean removeNull(JsonNode json, String name) {
    return json.path(name).isNull() && ((ObjectNode) json).remove(name) != null;
  }

  private static boolean removeNulls(JsonNode json, Predicate<String> names) {
    boolean hasRemoved =
        json.isObject()
            && json.properties()
                .removeIf(member -> member.getValue().isNull() && names.test(member.getKey()));
    for (var part : json) {
      hasRemoved |= removeNulls(part, names);
    }
    return hasRemoved;
  }

  /** Describes an error. The names of members that the schema does not declare are map keys. */
  private MismatchException mismatch(Error error) {
    var pointer = FieldPointer.ROOT;
    var place = error.getInstanceLocation();
    for (int i = 0; i < place.getNameCount(); i++) {
      var step = place.getElement(i);
      pointer =
          step instanceof String name && !propertyNames.contains(name)
              ? pointer.entry(name)
              : pointer.field(step);
    }
    var keyword = String.valueOf(error.getKeyword());
    boolean quotesMapKey =
        keyword.equals("propertyNames")
            || (hasPatternProperties && UNKNOWN_MEMBER.contains(keyword));
    var reason = error.getMessage();
    return pointer.mismatch(
        quotesMapKey ? reason.replace("'" + error.getProperty() + "'", "'*'") : reason, reason);
  }

  @Override
  public boolean hasTextKeys() {
    return hasTextKeys(mapping);
  }

  private boolean hasTextKeys(Mapping rules) {
    return rules == Mapping.V1
        ? "string".equals(schema.getSchemaNode().path("type").textValue())
        : Set.of("string", "null").containsAll(types);
  }

  @Override
  public Optional<String> faultOfFirstMapping(boolean isKey) {
    if (hasRefusedInput) {
      return Optional.of(
          "has rejected a record, although Confluent's deserializer does not check records by default");
    }
    return isKey && (types.contains("null") || hasTextKeys(Mapping.V1) != hasTextKeys(Mapping.V2))
        ? Optional.of(QUOTED_KEYS)
        : Optional.empty();
  }
}
