package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.api.v1alpha1.HamstringPipelineCrd;
import java.util.List;

/**
 * Replaces the deprecated fields of a spec with their successors, and warns about each. If a
 * successor holds its default value, the deprecated field takes precedence, because the API server
 * may have filled in that default.
 */
record DeprecatedSpecFields(ObjectNode spec, ProblemCollector problems) {

  /**
   * The {@code fencing} defaults of earlier CRDs. Resources that were stored under those CRDs still
   * contain these values.
   */
  private static final JsonNode FORMER_FENCING_DEFAULTS =
      JsonNodeFactory.instance.objectNode().put("unresponsiveAfter", "10s").put("lostNodes", false);

  static JsonNode translate(JsonNode written, ProblemCollector problems) {
    if (!written.isObject()) {
      return written;
    }
    var translation = new DeprecatedSpecFields(written.deepCopy(), problems);
    translation.guard();
    translation.certificates("/kafka/tls/trustedCertificates");
    translation.authentication("/kafka/authentication");
    translation.authentication("/kafka/admin/authentication");
    translation.clickHouse("/monitoring/clickhouse");
    translation.server("/schemaRegistry");
    return translation.spec();
  }

  private void guard() {
    if (take("", "guard", "fencing") instanceof ObjectNode guard) {
      var schemas = HamstringPipelineCrd.specSchema().at("/properties/fencing/properties");
      var fencing = spec.withObjectProperty("fencing");
      guard.forEachEntry(
          (name, value) -> {
            var successor = fencing.path(name);
            if (successor.equals(schemas.path(name).get("default"))
                || successor.equals(FORMER_FENCING_DEFAULTS.get(name))) {
              fencing.remove(name);
            }
            fill("/fencing", name, value);
          });
    }
  }

  private void authentication(String at) {
    for (var field : List.of("passwordSecret", "certificateSecret", "keySecret", "clientSecret")) {
      reference(at + "/" + field, "password");
    }
    certificates(at + "/tokenEndpointTrustedCertificates");
    var both = take(at, "certificateAndKey", "certificateSecret and keySecret");
    if (both != null) {
      var secret = both.path("secretName").asText();
      fill(at, "certificateSecret", entry(secret, both.path("certificate").asText()));
      fill(at, "keySecret", entry(secret, both.path("key").asText()));
    }
  }

  private void server(String at) {
    reference(at + "/usernameSecret", "password");
    reference(at + "/passwordSecret", "password");
    certificates(at + "/trustedCertificates");
  }

  private void clickHouse(String at) {
    server(at);
    var secret = take(at, "credentialsSecret", "usernameSecret and passwordSecret");
    if (secret != null) {
      fill(at, "usernameSecret", entry(secret.asText(), "username"));
      fill(at, "passwordSecret", entry(secret.asText(), "password"));
    }
  }

  private void certificates(String at) {
    for (int i = 0; i < spec.at(at).size(); i++) {
      reference(at + "/" + i, "certificate");
    }
  }

  private void reference(String at, String formerKeyField) {
    fill(at, "name", take(at, "secretName", "name"));
    fill(at, "key", take(at, formerKeyField, "key"));
  }

  private JsonNode entry(String secret, String key) {
    return spec.objectNode().put("name", secret).put("key", key);
  }

  /** Removes a deprecated field and returns its value, or null if it is not set. */
  private JsonNode take(String at, String field, String successor) {
    if (spec.at(at) instanceof ObjectNode parent && parent.hasNonNull(field)) {
      problems.warn(path(at, field), "is deprecated, use " + successor);
      return parent.remove(field);
    }
    return null;
  }

  /** Sets a field, unless the value is null or the user has set the field. */
  private void fill(String at, String field, JsonNode value) {
    if (value != null && spec.at(at) instanceof ObjectNode parent) {
      if (!parent.hasNonNull(field)) {
        parent.set(field, value);
      } else if (!parent.get(field).equals(value)) {
        problems.warn(
            path(at, field), "overrides the deprecated field, which has a different value");
      }
    }
  }

  private static String path(String at, String field) {
    return "spec" + at.replaceAll("/(\\d+)", "[$1]").replace('/', '.') + "." + field;
  }
}
