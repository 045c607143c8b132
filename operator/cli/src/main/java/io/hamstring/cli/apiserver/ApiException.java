package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** An error response of the API server. */
final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int code;
  private final String reason;
  private final transient ObjectNode details;

  /**
   * A validation error of one field.
   *
   * @param field path of the field, such as {@code spec.stages[0].name}
   */
  record FieldError(String field, Kind kind, String message) {

    /** The violations for which the validator suggests a specific remedy. */
    enum Kind {
      REQUIRED,
      PATTERN,
      NOT_STRING,
      NOT_ARRAY,
      NOT_OBJECT,
      OTHER;

      static Kind notOfType(String expected) {
        return switch (expected) {
          case "string" -> NOT_STRING;
          case "array" -> NOT_ARRAY;
          case "object" -> NOT_OBJECT;
          default -> OTHER;
        };
      }
    }

    @Override
    public String toString() {
      return field + ": " + message;
    }
  }

  private ApiException(int code, String reason, String message, ObjectNode details) {
    super(message);
    this.code = code;
    this.reason = reason;
    this.details = details;
  }

  /**
   * @param code HTTP status
   * @param reason Kubernetes' name of the error
   */
  ApiException(int code, String reason, String message) {
    this(code, reason, message, Json.object());
  }

  static ApiException notFound(ResourceType type, String name) {
    return new ApiException(404, "NotFound", type.id() + " \"" + name + "\" not found");
  }

  static ApiException badRequest(String message) {
    return new ApiException(400, "BadRequest", message);
  }

  /** Reports all errors of an object. kubectl prints its kind, its name and the causes. */
  static ApiException invalid(ResourceType type, String name, List<FieldError> errors) {
    var message =
        "%s.%s \"%s\" is invalid: %s"
            .formatted(
                type.kind(), type.group(), name, errors.size() == 1 ? errors.get(0) : errors);
    var details = Json.object().put("name", name).put("kind", type.kind());
    var causes = details.putArray("causes");
    errors.forEach(
        error -> causes.addObject().put("field", error.field()).put("message", error.message()));
    return new ApiException(422, "Invalid", message, details);
  }

  int code() {
    return code;
  }

  /** Returns the {@code Status} object for the response body. */
  ObjectNode toStatus() {
    var status = Json.object().put("kind", "Status").put("apiVersion", "v1");
    status.put("status", "Failure").put("message", getMessage()).put("reason", reason);
    status.set("details", details);
    return status.put("code", code);
  }
}
