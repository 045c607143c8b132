package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import com.networknt.schema.keyword.AllOfValidator;
import com.networknt.schema.keyword.ConstValidator;
import com.networknt.schema.keyword.EnumValidator;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.PropertiesValidator;
import com.networknt.schema.keyword.RefValidator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The members of an object that a schema restricts with {@code const} or {@code enum}. They rule
 * out a branch of a union at a fraction of the cost of validating it. Thread-safe.
 */
final class JsonSchemaConstants {

  private final List<Member> members = new ArrayList<>();

  /** A member and the values that it is allowed to have. */
  record Member(String name, Set<JsonNode> values) {}

  JsonSchemaConstants(Schema schema) {
    for (var keyword : keywordsOf(schema)) {
      if (keyword instanceof PropertiesValidator properties) {
        properties.getSchemas().forEach(this::addMember);
      }
    }
    members.sort(Comparator.comparingInt(member -> member.values.size()));
  }

  List<Member> members() {
    return members;
  }

  /** Whether the constants allow a value that some schema lists for the member with this name. */
  boolean allow(String name, JsonNode value) {
    return members.stream()
        .allMatch(member -> !member.name.equals(name) || member.values.contains(value));
  }

  /** Whether the value is certain to violate the schema. */
  boolean exclude(JsonNode json) {
    for (var member : members) {
      var value = json.path(member.name);
      if (hasOneForm(value) && !member.values.contains(value)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the schema has constant members, and the value contains all of them. */
  boolean areIn(JsonNode json) {
    for (var member : members) {
      if (!member.values.contains(json.path(member.name))) {
        return false;
      }
    }
    return !members.isEmpty();
  }

  private void addMember(String name, Schema schema) {
    for (var keyword : keywordsOf(schema)) {
      List<JsonNode> values =
          switch (keyword) {
            case ConstValidator constant -> List.of(constant.getSchemaNode());
            case EnumValidator enumeration -> enumeration.getSchemaNode().valueStream().toList();
            default -> List.of();
          };
      if (!values.isEmpty() && values.stream().allMatch(JsonSchemaConstants::hasOneForm)) {
        members.add(new Member(name, Set.copyOf(values)));
      }
    }
  }

  /** Whether {@code equals} agrees with JSON Schema, for which 1 and 1.0 are equal, for example. */
  private static boolean hasOneForm(JsonNode value) {
    return value.isTextual() || value.isBoolean() || value.isInt();
  }

  /** The keywords that always apply, including those behind {@code $ref} and {@code allOf}. */
  private static List<KeywordValidator> keywordsOf(Schema schema) {
    var keywords = new ArrayList<KeywordValidator>();
    addKeywords(schema, keywords, new HashSet<>());
    return keywords;
  }

  private static void addKeywords(
      Schema schema, List<KeywordValidator> keywords, Set<String> seen) {
    if (schema == null || !seen.add(schema.getSchemaLocation().toString())) {
      return;
    }
    for (var keyword : schema.getValidators()) {
      keywords.add(keyword);
      if (keyword instanceof RefValidator reference) {
        addKeywords(reference.getSchemaRef().getSchema(), keywords, seen);
      } else if (keyword instanceof AllOfValidator all) {
        JsonSchemaUnion.subschemasOf(all).forEach(part -> addKeywords(part, keywords, seen));
      }
    }
  }
}
