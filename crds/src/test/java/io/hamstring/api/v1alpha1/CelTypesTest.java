package io.hamstring.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableSet;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * An API server compiles each rule of a CRD with the types of its schema, and refuses the whole CRD
 * if a rule names a field that does not exist.
 */
class CelTypesTest {

  private static final String SCHEMA = "/spec/versions/0/schema/openAPIV3Schema";

  @Test
  void everyRuleFitsTheSchema() throws IOException {
    assertThat(errors(CheckedInCrd.read().at(SCHEMA))).isEmpty();
  }

  @Test
  void ruleForAMissingFieldIsFound() throws IOException {
    var schema = CheckedInCrd.read().at(SCHEMA).deepCopy();
    var stage = schema.at("/properties/spec/properties/stages/items/properties");
    ((ObjectNode) stage).remove("standby");

    assertThat(errors(schema)).singleElement().asString().contains("undefined field 'standby'");
  }

  private static List<String> errors(JsonNode schema) {
    var errors = new ArrayList<String>();
    check(schema, errors);
    return errors;
  }

  private static void check(JsonNode schema, List<String> errors) {
    if (schema.has("x-kubernetes-validations")) {
      var types = new Types();
      var compiler =
          CelCompilerFactory.standardCelCompilerBuilder()
              .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
              .addVar("self", types.of(schema))
              .setTypeProvider(types)
              .setResultType(SimpleType.BOOL)
              .build();
      for (var rule : schema.get("x-kubernetes-validations")) {
        try {
          compiler.compile(rule.path("rule").asText()).getAst();
        } catch (CelValidationException refused) {
          errors.add(refused.getMessage());
        }
      }
    }
    schema.forEach(below -> check(below, errors));
  }

  /** The types of a schema; each object has one of its own. */
  private static final class Types implements CelTypeProvider {

    private final Map<String, CelType> structs = new HashMap<>();

    CelType of(JsonNode schema) {
      return switch (schema.path("type").asText()) {
        case "string" -> SimpleType.STRING;
        case "integer" -> SimpleType.INT;
        case "number" -> SimpleType.DOUBLE;
        case "boolean" -> SimpleType.BOOL;
        case "array" -> ListType.create(of(schema.path("items")));
        case "object" -> ofObject(schema);
        default -> SimpleType.DYN;
      };
    }

    private CelType ofObject(JsonNode schema) {
      if (schema.path("additionalProperties").isObject()) {
        return MapType.create(SimpleType.STRING, of(schema.get("additionalProperties")));
      }
      var fields = new HashMap<String, CelType>();
      schema
          .path("properties")
          .properties()
          .forEach(field -> fields.put(field.getKey(), of(field.getValue())));
      var struct =
          StructType.create(
              "object" + structs.size(),
              ImmutableSet.copyOf(fields.keySet()),
              name -> Optional.ofNullable(fields.get(name)));
      structs.put(struct.name(), struct);
      return struct;
    }

    @Override
    public ImmutableCollection<CelType> types() {
      return ImmutableSet.copyOf(structs.values());
    }

    @Override
    public Optional<CelType> findType(String name) {
      return Optional.ofNullable(structs.get(name));
    }
  }
}
