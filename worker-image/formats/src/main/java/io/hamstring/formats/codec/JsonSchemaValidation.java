package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import io.hamstring.formats.schema.MismatchException;
import java.util.List;
import java.util.Locale;

/**
 * Validates one document within a limit of steps, because a recursive schema can take exponential
 * time. A step is the evaluation of a keyword or a member. Not thread-safe.
 */
final class JsonSchemaValidation {

  private static final int BASE_STEPS = 1_000_000;

  /** The allowance for each pass over the document. */
  private static final int STEPS_PER_BYTE = 20;

  /** Errors cost more than other steps, because they stay in memory. */
  private static final int STEPS_PER_ERROR = 10;

  /** With an unevaluated keyword, the library also walks the enclosing schemas in each step. */
  private static final int SCHEMAS_PER_STEP = 8;

  private static final ExecutionConfig CONFIG =
      ExecutionConfig.builder()
          .locale(Locale.ENGLISH)
          .formatAssertionsEnabled(false)
          .failFast(true)
          .build();

  private final JsonNode document;
  private final int bytes;
  private long stepsLeft = BASE_STEPS;

  JsonSchemaValidation(JsonNode document, int bytes) {
    this.document = document;
    this.bytes = bytes;
  }

  /** The first violation of the schema by the document's current content, or null. */
  Error firstError(Schema schema) throws MismatchException {
    stepsLeft += (long) STEPS_PER_BYTE * bytes;
    try {
      var errors = schema.validate(new CountingContext(), document, OutputFormat.DEFAULT);
      return errors.isEmpty() ? null : errors.getFirst();
    } catch (LimitExceededException exceeded) {
      throw new MismatchException(
          String.format(
              Locale.ROOT,
              "validating it exceeds the limit of %,d steps plus %d per byte; nest it less deeply, or give each branch of the schema's oneOf or anyOf a constant field",
              BASE_STEPS,
              STEPS_PER_BYTE));
    }
  }

  private void spend(long steps) {
    stepsLeft -= steps;
    if (stepsLeft < 0) {
      throw new LimitExceededException();
    }
  }

  private final class CountingContext extends ExecutionContext {

    CountingContext() {
      super(CONFIG);
    }

    @Override
    public void evaluationPathAddLast(String step) {
      spend(stepCost());
      super.evaluationPathAddLast(step);
    }

    @Override
    public void addError(Error error) {
      spend(STEPS_PER_ERROR);
      if (collectsAnnotations()) {
        // After an error, the library revisits every annotation of that value.
        var annotations = getAnnotations().asMap();
        spend(stepCost() * annotations.getOrDefault(error.getInstanceLocation(), List.of()).size());
      }
      super.addError(error);
    }

    private long stepCost() {
      return collectsAnnotations() ? 1 + getEvaluationSchema().size() / SCHEMAS_PER_STEP : 1;
    }

    private boolean collectsAnnotations() {
      return isUnevaluatedPropertiesPresent() || isUnevaluatedItemsPresent();
    }
  }

  private static final class LimitExceededException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    LimitExceededException() {
      super(null, null, false, false);
    }
  }
}
