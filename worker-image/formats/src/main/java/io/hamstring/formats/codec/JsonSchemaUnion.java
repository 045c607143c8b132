package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectRegistry;
import com.networknt.schema.keyword.BaseKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Validates {@code oneOf} and {@code anyOf}, skipping the branches that a constant member rules
 * out. The library's own validators descend into every branch, which takes exponential time in a
 * recursive schema. Thread-safe.
 */
final class JsonSchemaUnion extends BaseKeywordValidator {

  private final Kind kind;
  private final List<Schema> branches;

  /** Computed on first use, because references cannot be followed while a schema is being built. */
  private volatile JsonSchemaBranchIndex index;

  private enum Kind implements Keyword {
    ONE_OF,
    ANY_OF;

    @Override
    public String getValue() {
      return this == ONE_OF ? "oneOf" : "anyOf";
    }

    @Override
    public KeywordValidator newValidator(
        SchemaLocation location, JsonNode list, Schema parent, SchemaContext context) {
      return new JsonSchemaUnion(this, location, list, parent, context);
    }
  }

  private JsonSchemaUnion(
      Kind kind, SchemaLocation location, JsonNode list, Schema parent, SchemaContext context) {
    super(kind, list, location, parent, context);
    if (!list.isArray()) {
      throw new SchemaException(location.getFragment() + " is not an array");
    }
    this.kind = kind;
    branches = subschemasOf(this);
  }

  /** The standard dialects, with this class as the validator of unions. */
  static DialectRegistry dialects() {
    var standard = new DefaultDialectRegistry();
    return (id, registry) ->
        Dialect.builder(standard.getDialect(id, registry)).keywords(List.of(Kind.values())).build();
  }

  /** The schemas of a keyword whose value is a list of schemas. */
  static List<Schema> subschemasOf(BaseKeywordValidator keyword) {
    var list = keyword.getSchemaNode();
    var parent = keyword.getParentSchema();
    return IntStream.range(0, list.size())
        .mapToObj(
            i ->
                parent
                    .getSchemaContext()
                    .newSchema(keyword.getSchemaLocation().append(i), list.get(i), parent))
        .toList();
  }

  @Override
  public void preloadSchema() {
    preloadSchemas(branches);
  }

  @Override
  public void validate(ExecutionContext context, JsonNode json, JsonNode root, NodePath location) {
    // The unevaluated keywords depend on all matching branches.
    boolean stopsAtFirst =
        kind == Kind.ANY_OF
            && !context.isUnevaluatedPropertiesPresent()
            && !context.isUnevaluatedItemsPresent();
    Error first = null;
    int matches = 0;
    for (var branch : index().candidatesFor(json)) {
      var errors = errorsOf(branch.position(), context, json, root, location);
      if (errors.isEmpty()) {
        matches++;
      } else if (first == null) {
        first = errors.getFirst();
      }
      if (stopsAtFirst && matches > 0) {
        break;
      }
    }
    if (kind == Kind.ONE_OF ? matches != 1 : matches == 0) {
      context.addError(
          kind == Kind.ANY_OF && first != null ? first : unionError(matches, context, location));
    }
  }

  private JsonSchemaBranchIndex index() {
    if (index == null) {
      index = new JsonSchemaBranchIndex(branches);
    }
    return index;
  }

  private List<Error> errorsOf(
      int branch, ExecutionContext context, JsonNode json, JsonNode root, NodePath location) {
    var outer = context.getErrors();
    boolean failFast = context.isFailFast();
    context.setErrors(new ArrayList<>());
    context.setFailFast(false);
    context.evaluationPathAddLast(branch);
    try {
      branches.get(branch).validate(context, json, root, location);
      return context.getErrors();
    } finally {
      context.evaluationPathRemoveLast();
      context.setFailFast(failFast);
      context.setErrors(outer);
    }
  }

  private Error unionError(int matches, ExecutionContext context, NodePath location) {
    return error()
        .instanceLocation(location)
        .evaluationPath(context.getEvaluationPath())
        .messageSupplier(
            () -> "it matches %d of the branches of %s".formatted(matches, kind.getValue()))
        .build();
  }
}
