package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.cli.apiserver.ManagedFields.Manager;
import io.hamstring.cli.apiserver.ObjectStore.ObjectKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Handles reads and writes of objects. Each request is atomic. A write sets generations, keeps the
 * status separate, and tracks field managers. An update without changes is not stored.
 */
final class ObjectRequests {

  // The API server sets these fields and ignores the values in requests.
  private static final List<String> SERVER_METADATA =
      List.of(
          "name",
          "namespace",
          "uid",
          "creationTimestamp",
          "deletionTimestamp",
          "deletionGracePeriodSeconds",
          "generation",
          "resourceVersion",
          "managedFields");

  /** Fields that all kinds have. Their schema is not part of a CRD. */
  private static final Set<String> COMMON_FIELDS = Set.of("apiVersion", "kind", "metadata");

  /** Default values that clients rely on, by kind, as YAML. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "Deployment", "spec: {replicas: 1}\nstatus: {}",
          "Namespace", "status: {phase: Active}",
          "Pod", "status: {phase: Pending}",
          "Secret", "type: Opaque");

  private final ObjectStore store;
  private final Map<String, ResourceType> types;
  private final ObjectDeletion deletion;
  private volatile BiConsumer<String, ObjectNode> mutation = (kind, object) -> {};

  ObjectRequests(ObjectStore store, Map<String, ResourceType> types, ObjectDeletion deletion) {
    this.store = store;
    this.types = types;
    this.deletion = deletion;
  }

  /** Changes each object before it is validated, as a mutating webhook does. */
  void setMutation(BiConsumer<String, ObjectNode> change) {
    mutation = change;
  }

  /** Returns the body of the response. */
  JsonNode handle(ApiRequest request) {
    return store.withLock(
        () ->
            switch (request.method()) {
              case "GET" -> request.name().isEmpty() ? list(request) : get(request);
              case "POST" -> create(request, Json.readObject(request.body()));
              case "PUT" -> update(request, Json.readObject(request.body()));
              case "PATCH" ->
                  request.mediaType().equals(Patch.APPLY) ? apply(request) : patch(request);
              case "DELETE" -> delete(request);
              default ->
                  throw new ApiException(
                      405, "MethodNotAllowed", "not supported here: " + request.method());
            });
  }

  private ObjectNode live(ApiRequest request) {
    return store
        .find(request.key())
        .orElseThrow(() -> ApiException.notFound(request.type(), request.name()));
  }

  private ObjectNode list(ApiRequest request) {
    var type = request.type();
    var objects = store.select(request.selector());
    var version = Long.toString(store.version());
    if (request.asTable()) {
      return Table.of(type, objects, version);
    }
    var list = Json.object().put("kind", type.kind() + "List").put("apiVersion", type.apiVersion());
    list.putObject("metadata").put("resourceVersion", version);
    list.putArray("items").addAll(objects);
    return list;
  }

  private ObjectNode get(ApiRequest request) {
    var object = live(request);
    if (isScale(request)) {
      return toScale(object);
    }
    return request.asTable()
        ? Table.of(request.type(), List.of(object), Json.version(object))
        : object;
  }

  private ObjectNode update(ApiRequest request, ObjectNode wanted) {
    var live = live(request);
    if (isScale(request)) {
      var scaled = live.deepCopy();
      scaled.withObject("/spec").set("replicas", wanted.at("/spec/replicas"));
      return toScale(replace(request, live, scaled));
    }
    return replace(request, live, wanted);
  }

  private ObjectNode patch(ApiRequest request) {
    var live = live(request);
    var target = isScale(request) ? toScale(live) : live;
    return update(request, Patch.apply(target, request.mediaType(), request.body()));
  }

  private ObjectNode apply(ApiRequest request) {
    var applied = Json.readObject(request.body());
    var live = store.find(request.key());
    return live.isPresent() ? apply(request, live.get(), applied) : create(request, applied);
  }

  private static boolean isScale(ApiRequest request) {
    return request.subresource().equals(ResourceType.SCALE);
  }

  /** Returns the {@code scale} subresource of an object. */
  private static ObjectNode toScale(ObjectNode object) {
    var scale = Json.object().put("kind", "Scale").put("apiVersion", "autoscaling/v1");
    var metadata = object.path("metadata").<ObjectNode>deepCopy();
    scale.set("metadata", metadata.retain("name", "namespace", "uid", "resourceVersion"));
    scale.putObject("spec").set("replicas", object.at("/spec/replicas"));
    scale.putObject("status").put("replicas", object.at("/status/replicas").asInt());
    return scale;
  }

  private ObjectNode delete(ApiRequest request) {
    var options = request.body().length == 0 ? Json.object() : Json.readObject(request.body());
    var grace = options.path("gracePeriodSeconds").asLong(-1);
    var keys =
        request.name().isEmpty()
            ? store.select(request.selector()).stream()
                .map(object -> ObjectKey.of(request.type(), object))
                .toList()
            : List.of(ObjectKey.of(request.type(), live(request)));
    if (!request.isDryRun()) {
      keys.forEach(key -> deletion.delete(key, grace));
    }
    return Json.object().put("kind", "Status").put("apiVersion", "v1").put("status", "Success");
  }

  /** Creates an object from the body of a request. */
  ObjectNode create(ApiRequest request, ObjectNode body) {
    var type = request.type();
    var object = body.deepCopy();
    setIdentity(object, request);
    object.remove("status");
    var next = admit(request, object);
    var key = ObjectKey.of(type, next);
    requireNamespace(key);
    if (store.find(key).isPresent()) {
      throw new ApiException(
          409, "AlreadyExists", type.id() + " \"" + key.name() + "\" already exists");
    }
    var metadata = Json.metadata(next);
    metadata.remove(List.of("deletionTimestamp", "deletionGracePeriodSeconds", "managedFields"));
    metadata.put("uid", UUID.randomUUID().toString()).put("creationTimestamp", now());
    if (type.hasStatus()) {
      metadata.put("generation", 1);
    }
    var managed = ManagedFields.of(Json.object());
    var written = ManagedFields.changed(Json.object(), body);
    managed.assign(manager(request), written, Json.object());
    managed.writeTo(next);
    if (request.isDryRun()) {
      return next;
    }
    registerIfCrd(type, next);
    store.put(key, next);
    deletion.deleteIfOwnersAreGone(key);
    return next;
  }

  static String now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static Manager manager(ApiRequest request) {
    return new Manager(
        request.parameter("fieldManager"),
        request.mediaType().equals(Patch.APPLY) ? "Apply" : "Update",
        request.subresource());
  }

  private static void setIdentity(ObjectNode object, ApiRequest request) {
    var type = request.type();
    var metadata = Json.metadata(object);
    object.put("apiVersion", type.apiVersion()).put("kind", type.kind());
    metadata.remove("namespace");
    if (type.namespaced()) {
      metadata.put("namespace", request.namespace());
    }
    if (!metadata.has("name")) {
      var suffix = UUID.randomUUID().toString().substring(0, 5);
      metadata.put("name", metadata.path("generateName").asText() + suffix);
    }
  }

  private void requireNamespace(ObjectKey key) {
    var namespace = new ObjectKey(ResourceType.NAMESPACES, "", key.namespace());
    if (!key.namespace().isEmpty() && store.find(namespace).isEmpty()) {
      throw ApiException.notFound(types.get(ResourceType.NAMESPACES), key.namespace());
    }
  }

  private void registerIfCrd(ResourceType type, ObjectNode object) {
    if (type.id().equals(ResourceType.CRDS)) {
      ResourceType.of(object.path("spec")).addTo(types);
    }
  }

  /** Sets default values and validates the object. */
  private ObjectNode admit(ApiRequest request, ObjectNode object) {
    Json.removeNulls(object);
    boolean isStatus = request.subresource().equals(ResourceType.STATUS);
    if (!isStatus) {
      mutation.accept(request.type().kind(), object);
    }
    if (request.type().schema().isMissingNode()) {
      encodeSecret(object);
      var defaults = DEFAULTS.getOrDefault(request.type().kind(), "{}");
      var complete = Json.readObject(defaults.getBytes(StandardCharsets.UTF_8));
      return Patch.merge(complete, object, false);
    }
    // Only this part is checked, because the other one may violate a rule that was added later.
    var part = isStatus ? ResourceType.STATUS : "spec";
    var root = request.type().schema();
    var schema = root.path("properties");
    var unknown = Json.names(object);
    boolean keepUnknown = root.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    unknown.removeIf(name -> keepUnknown || COMMON_FIELDS.contains(name) || schema.has(name));
    object.remove(unknown);
    var checked = new CustomSchema(part, schema.path(part), object.path(part));
    unknown.addAll(checked.unknown());
    if (!unknown.isEmpty() && request.parameter("fieldValidation").equals("Strict")) {
      throw ApiException.badRequest("strict decoding error: unknown fields " + unknown);
    }
    if (!checked.errors().isEmpty()) {
      throw ApiException.invalid(request.type(), Json.name(object), checked.errors());
    }
    return object;
  }

  /** Moves {@code stringData} of a Secret to {@code data}. */
  private static void encodeSecret(ObjectNode object) {
    if (object.remove("stringData") instanceof ObjectNode texts) {
      for (var text : texts.properties()) {
        var bytes = text.getValue().asText().getBytes(StandardCharsets.UTF_8);
        object.withObject("/data").put(text.getKey(), Base64.getEncoder().encodeToString(bytes));
      }
    }
  }

  /** Replaces {@code live} with {@code wanted}. For a subresource, only its part is replaced. */
  private ObjectNode replace(ApiRequest request, ObjectNode live, ObjectNode wanted) {
    var next = admit(request, limitToSubresource(request, live, wanted));
    var managed = ManagedFields.of(live);
    var manager = manager(request);
    var changed = ManagedFields.changed(live, next);
    managed.assign(manager, ManagedFields.union(managed.of(manager), changed), changed);
    return commit(request, live, next, managed);
  }

  /**
   * Merges an applied configuration into {@code live}, as server-side apply does. Fields that the
   * manager no longer applies are removed, unless another manager owns them.
   */
  private ObjectNode apply(ApiRequest request, ObjectNode live, ObjectNode applied) {
    var managed = ManagedFields.of(live);
    var manager = manager(request);
    var changed = ManagedFields.changed(live, applied);
    if (!request.flag("force")) {
      managed.requireNoConflict(manager, changed);
    }
    var owned = ManagedFields.changed(Json.object(), applied);
    var merged = Patch.merge(live, applied, false);
    var dropped = ManagedFields.minus(managed.of(manager), owned);
    ManagedFields.removeFrom(merged, ManagedFields.minus(dropped, managed.ofOthers(manager)));
    managed.assign(manager, owned, changed);
    var next = admit(request, limitToSubresource(request, live, merged));
    return commit(request, live, next, managed);
  }

  private ObjectNode commit(
      ApiRequest request, ObjectNode live, ObjectNode next, ManagedFields managed) {
    managed.writeTo(next);
    if (next.equals(live)) {
      return live;
    }
    if (request.type().hasStatus() && !withoutStatus(live).equals(withoutStatus(next))) {
      Json.metadata(next).put("generation", live.at("/metadata/generation").asInt() + 1);
    }
    if (request.isDryRun()) {
      return next;
    }
    if (ObjectDeletion.canBeRemoved(next)) {
      deletion.remove(request.key());
      return next;
    }
    registerIfCrd(request.type(), next);
    return store.put(request.key(), next);
  }

  private static ObjectNode withoutStatus(ObjectNode object) {
    return object.deepCopy().remove(List.of("metadata", "status"));
  }

  private static ObjectNode limitToSubresource(
      ApiRequest request, ObjectNode live, ObjectNode wanted) {
    var version = Json.version(wanted);
    if (!version.isEmpty() && !version.equals(Json.version(live))) {
      throw new ApiException(
          409,
          "Conflict",
          "the object has been modified; please apply your changes to the latest version");
    }
    if (request.subresource().equals(ResourceType.STATUS)) {
      var next = live.deepCopy();
      copyField("status", wanted, next);
      return next;
    }
    var next = wanted.deepCopy();
    if (request.type().hasStatus()) {
      copyField("status", live, next);
    }
    copyField("apiVersion", live, next);
    copyField("kind", live, next);
    var metadata = Json.metadata(next);
    SERVER_METADATA.forEach(field -> copyField(field, live.path("metadata"), metadata));
    return next;
  }

  private static void copyField(String field, JsonNode from, ObjectNode to) {
    if (from.has(field)) {
      to.set(field, from.get(field).deepCopy());
    } else {
      to.remove(field);
    }
  }
}
