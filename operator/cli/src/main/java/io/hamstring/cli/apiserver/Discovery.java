package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The documents from which clients learn which groups, versions and kinds are served. */
record Discovery(Map<String, ResourceType> types) {

  private static final String OPENAPI = "/openapi/v3";

  /** Documents that never change, as YAML. */
  private static final Map<String, String> FIXED =
      Map.of(
          "/version", "major: '1'\nminor: '34'",
          "/api", "kind: APIVersions\nversions: [v1]",
          // An operator asks for its permissions before a leader election. Here it has all of them.
          "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
              """
              apiVersion: authorization.k8s.io/v1
              kind: SelfSubjectRulesReview
              status:
                incomplete: false
                nonResourceRules: []
                resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"]}]
              """);

  private static final List<String> VERBS =
      List.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");

  /**
   * Returns the document at {@code path}; empty if it is no discovery path.
   *
   * @param prefix start of the links in the document
   */
  Optional<ObjectNode> at(String path, String prefix) {
    if (FIXED.containsKey(path)) {
      return Optional.of(Json.readObject(FIXED.get(path).getBytes(StandardCharsets.UTF_8)));
    }
    if (path.equals("/apis")) {
      return Optional.of(groups());
    }
    if (path.equals(OPENAPI)) {
      return Optional.of(openApiIndex(prefix));
    }
    var apiVersion = path.replaceFirst("^(" + OPENAPI + ")?/apis?/", "");
    var served =
        types.values().stream().filter(type -> type.apiVersion().equals(apiVersion)).toList();
    if (served.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(path.startsWith(OPENAPI) ? openApi(served) : resources(apiVersion, served));
  }

  private TreeSet<String> apiVersions() {
    var versions = new TreeSet<String>();
    types.values().forEach(type -> versions.add(type.apiVersion()));
    return versions;
  }

  private ObjectNode groups() {
    var document = Json.object().put("kind", "APIGroupList").put("apiVersion", "v1");
    var groups = document.putArray("groups");
    for (var apiVersion : apiVersions()) {
      var parts = apiVersion.split("/");
      if (parts.length == 2) {
        var version = Json.object().put("groupVersion", apiVersion).put("version", parts[1]);
        var group = groups.addObject().put("name", parts[0]);
        group.putArray("versions").add(version);
        group.set("preferredVersion", version);
      }
    }
    return document;
  }

  private static ObjectNode resources(String apiVersion, List<ResourceType> served) {
    var document = Json.object().put("kind", "APIResourceList").put("apiVersion", "v1");
    var resources = document.put("groupVersion", apiVersion).putArray("resources");
    for (var type : served) {
      var resource = resources.addObject().put("name", type.plural()).put("kind", type.kind());
      resource.put("singularName", type.kind().toLowerCase(Locale.ROOT));
      resource.put("namespaced", type.namespaced());
      VERBS.forEach(resource.putArray("verbs")::add);
      type.shortNames().forEach(resource.putArray("shortNames")::add);
      if (type.namespaced() && type.hasStatus()) {
        resource.putArray("categories").add("all");
      }
      for (var subresource : type.subresources()) {
        var entry = resources.addObject().put("name", type.plural() + "/" + subresource);
        entry.put("singularName", "").put("namespaced", type.namespaced());
        entry.putArray("verbs").add("get").add("patch").add("update");
        if (subresource.equals(ResourceType.SCALE)) {
          entry.put("kind", "Scale").put("group", "autoscaling").put("version", "v1");
        } else {
          entry.put("kind", type.kind());
        }
      }
    }
    return document;
  }

  private ObjectNode openApiIndex(String prefix) {
    var index = Json.object();
    var paths = index.putObject("paths");
    for (var apiVersion : apiVersions()) {
      var path = (apiVersion.contains("/") ? "apis/" : "api/") + apiVersion;
      paths.putObject(path).put("serverRelativeURL", prefix + OPENAPI + "/" + path);
    }
    return index;
  }

  /**
   * Before an apply, kubectl checks that patches support {@code fieldValidation}. The operator
   * compares the schemas of its CRD with its own.
   */
  private static ObjectNode openApi(List<ResourceType> served) {
    var document = Json.object().put("openapi", "3.0.0");
    var paths = document.putObject("paths");
    var schemas = document.putObject("components").putObject("schemas");
    for (var type : served) {
      var kind = Json.object().put("kind", type.kind());
      kind.put("group", type.group()).put("version", type.version());
      var root = (type.group().isEmpty() ? "/api/" : "/apis/") + type.apiVersion();
      var path = root + "/namespaces/{namespace}/" + type.plural() + "/{name}";
      var patch = paths.putObject(path).putObject("patch");
      patch.set("x-kubernetes-group-version-kind", kind);
      patch.putArray("parameters").addObject().put("name", "fieldValidation").put("in", "query");
      var schema = type.schema() instanceof ObjectNode custom ? custom.deepCopy() : Json.object();
      schema.putArray("x-kubernetes-group-version-kind").add(kind);
      schemas.set(type.kind(), schema);
    }
    return document;
  }
}
