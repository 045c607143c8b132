package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import io.hamstring.cli.apiserver.ApiException.FieldError;
import io.hamstring.cli.apiserver.ApiException.FieldError.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Checks a part of a custom resource with the OpenAPI schema of its CRD. Also sets default values
 * and removes fields that the schema does not have. It supports the keywords that the CRD of
 * HamstringPipeline uses.
 */
final class CustomSchema {

  private static final CelCompiler COMPILER =
      CelCompilerFactory.standardCelCompilerBuilder()
          .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
          .addVar("self", SimpleType.DYN)
          .build();
  private static final CelRuntime RUNTIME = CelRuntimeFactory.plannerRuntimeBuilder().build();

  /** CEL has only 64-bit integers. */
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);

  private static final Map<String, CelRuntime.Program> COMPILED = new ConcurrentHashMap<>();

  private final List<FieldError> errors = new ArrayList<>();
  private final List<String> unknown = new ArrayList<>();
  private final List<Runnable> rules = new ArrayList<>();

  /**
   * @param path name of the part
   * @param schema a missing node if the CRD allows everything in this part
   */
  CustomSchema(String path, JsonNode schema, JsonNode value) {
    if (!schema.isMissingNode()) {
      check(path, schema, value);
    }
    if (errors.isEmpty()) {
      rules.forEach(Runnable::run);
    }
  }

  /** The CEL rules are only checked if there are no other errors. */
  List<FieldError> errors() {
    return errors;
  }

  /** The paths of the removed fields. */
  List<String> unknown() {
    return unknown;
  }

  private void check(String path, JsonNode schema, JsonNode value) {
    var expected = schema.path("type").asText();
    if (!expected.isEmpty() && !hasType(value, expected)) {
      addInvalid(path, Kind.notOfType(expected), value + ": must be of type " + expected);
      return;
    }
    if (value instanceof ObjectNode object) {
      checkFields(path, schema, object);
    }
    for (var i = 0; value.isArray() && i < value.size(); i++) {
      check(path + "[" + i + "]", schema.path("items"), value.get(i));
    }
    if (schema.has("enum") && schema.get("enum").valueStream().noneMatch(value::equals)) {
      var supported = ": supported values: " + schema.get("enum");
      errors.add(new FieldError(path, Kind.OTHER, "Unsupported value: " + value + supported));
    }
    // A pattern with a repeated group would overflow the stack on a value that is far too long.
    if (value.asText().length() <= schema.path("maxLength").asInt(Integer.MAX_VALUE)
        && !Pattern.compile(schema.path("pattern").asText()).matcher(value.asText()).find()) {
      addInvalid(path, Kind.PATTERN, value + ": should match " + schema.get("pattern"));
    }
    checkRange(path, value.asDouble(), schema.get("minimum"), schema.get("maximum"));
    checkRange(path, value.asText().length(), schema.get("minLength"), schema.get("maxLength"));
    checkRange(path, value.size(), null, schema.get("maxItems"));
    checkRange(path, value.size(), null, schema.get("maxProperties"));
    checkUnique(path, schema, value);
    for (var rule : schema.path("x-kubernetes-validations")) {
      rules.add(
          () -> {
            if (!holds(rule.path("rule").asText(), value)) {
              addInvalid(path, Kind.OTHER, messageOf(rule, value));
            }
          });
    }
  }

  private void checkFields(String path, JsonNode schema, ObjectNode object) {
    for (var property : schema.path("properties").properties()) {
      if (property.getValue().has("default") && !object.has(property.getKey())) {
        object.set(property.getKey(), property.getValue().get("default").deepCopy());
      }
    }
    for (var name : Json.names(object)) {
      var known = schema.path("properties").path(name);
      var declared = known.isMissingNode() ? schema.path("additionalProperties") : known;
      if (declared.isObject()) {
        check(path + "." + name, declared, object.get(name));
      } else if (!schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
        object.remove(name);
        unknown.add(path + "." + name);
      }
    }
    for (var name : schema.path("required")) {
      if (!object.has(name.asText())) {
        errors.add(new FieldError(path + "." + name.asText(), Kind.REQUIRED, "Required value"));
      }
    }
  }

  private static boolean hasType(JsonNode value, String type) {
    return switch (type) {
      case "object" -> value.isObject();
      case "array" -> value.isArray();
      case "string" -> value.isTextual();
      case "boolean" -> value.isBoolean();
      case "integer" -> value.isIntegralNumber();
      default -> value.isNumber();
    };
  }

  /** Checks a number, or the length of a text or list. The limits may be null. */
  private void checkRange(String path, double number, JsonNode least, JsonNode most) {
    if (least != null && number < least.asDouble()) {
      addInvalid(path, Kind.OTHER, "should be greater than or equal to " + least);
    }
    if (most != null && number > most.asDouble()) {
      addInvalid(path, Kind.OTHER, "should be less than or equal to " + most);
    }
  }

  private void checkUnique(String path, JsonNode schema, JsonNode list) {
    var listType = schema.path("x-kubernetes-list-type").asText();
    var keys =
        schema.path("x-kubernetes-list-map-keys").valueStream().map(JsonNode::asText).toList();
    var seen = new HashSet<JsonNode>();
    for (var i = 0; !listType.isEmpty() && i < list.size(); i++) {
      var item = list.get(i);
      var id =
          item instanceof ObjectNode object && listType.equals("map")
              ? object.deepCopy().retain(keys)
              : item;
      if (!seen.add(id)) {
        errors.add(new FieldError(path + "[" + i + "]", Kind.OTHER, "Duplicate value: " + id));
      }
    }
  }

  private void addInvalid(String path, Kind kind, String detail) {
    errors.add(new FieldError(path, kind, "Invalid value: " + detail));
  }

  /** Like the API server, it falls back to the fixed message if the expression fails. */
  private static String messageOf(JsonNode rule, JsonNode value) {
    return Optional.ofNullable(rule.get("messageExpression"))
        .flatMap(expression -> evaluate(expression.asText(), value))
        .map(Object::toString)
        .orElse(rule.path("message").asText());
  }

  /** Evaluates a CEL rule. */
  private static boolean holds(String rule, JsonNode value) {
    return evaluate(rule, value).filter(Boolean.TRUE::equals).isPresent();
  }

  private static Optional<Object> evaluate(String expression, JsonNode value) {
    try {
      var self = JSON.convertValue(value, Object.class);
      var program = COMPILED.computeIfAbsent(expression, CustomSchema::compile);
      return Optional.of(program.eval(Map.of("self", self)));
    } catch (CelEvaluationException e) {
      return Optional.empty();
    }
  }

  private static CelRuntime.Program compile(String rule) {
    try {
      return RUNTIME.createProgram(COMPILER.compile(rule).getAst());
    } catch (CelValidationException | CelEvaluationException e) {
      throw new IllegalArgumentException("the rule cannot be compiled: " + rule, e);
    }
  }
}
