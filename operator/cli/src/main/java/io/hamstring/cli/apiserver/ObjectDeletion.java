package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.cli.apiserver.ObjectStore.ObjectKey;
import java.util.Map;

/**
 * Deletes objects. An object with finalizers, or a running pod, is only marked as being deleted.
 * Dependents are deleted after their owner.
 */
record ObjectDeletion(ObjectStore store, Map<String, ResourceType> types) {

  private static final long DEFAULT_GRACE_SECONDS = 30;

  /**
   * Deletes an object or marks it as being deleted. Does nothing if it does not exist.
   *
   * @param graceSeconds overrides the grace period of a pod if it is not negative
   */
  void delete(ObjectKey key, long graceSeconds) {
    var live = store.find(key);
    if (live.isEmpty()) {
      return;
    }
    var grace = live.get().path("spec").has("nodeName") ? graceSeconds : 0;
    if (grace < 0) {
      var own = live.get().at("/spec/terminationGracePeriodSeconds");
      grace = own.asLong(DEFAULT_GRACE_SECONDS);
    }
    var next = live.get().deepCopy();
    var metadata = Json.metadata(next);
    if (!Json.isBeingDeleted(next)) {
      metadata.put("deletionTimestamp", ObjectRequests.now());
    }
    metadata.put("deletionGracePeriodSeconds", grace);
    if (canBeRemoved(next)) {
      remove(key);
    } else if (!next.equals(live.get())) {
      store.put(key, next);
    }
  }

  /**
   * Whether {@code object} is being deleted and has neither finalizers nor a remaining grace
   * period.
   */
  static boolean canBeRemoved(ObjectNode object) {
    var metadata = object.path("metadata");
    return Json.isBeingDeleted(object)
        && metadata.path("deletionGracePeriodSeconds").asLong() == 0
        && metadata.path("finalizers").isEmpty();
  }

  /** Removes an object from the store and deletes everything that belongs to it. */
  void remove(ObjectKey key) {
    var last = store.remove(key);
    if (key.type().equals(ResourceType.CRDS)) {
      var type = ResourceType.of(last.path("spec"));
      store.select(new ObjectSelector(type.id(), "", any -> true)).stream()
          .map(object -> ObjectKey.of(type, object))
          .forEach(this::delete);
      types.remove(type.id());
    }
    if (key.type().equals(ResourceType.NAMESPACES)) {
      store
          .keysOf(object -> object.at("/metadata/namespace").asText().equals(key.name()))
          .forEach(this::delete);
    }
    var uid = Json.uid(last);
    store.keysOf(object -> isOwnedBy(object, uid)).forEach(this::deleteIfOwnersAreGone);
  }

  private void delete(ObjectKey key) {
    delete(key, -1);
  }

  private static boolean isOwnedBy(JsonNode object, String uid) {
    return object
        .path("metadata")
        .path("ownerReferences")
        .valueStream()
        .anyMatch(owner -> owner.path("uid").asText().equals(uid));
  }

  /** Deletes an object if it has owner references and none of the owners exists. */
  void deleteIfOwnersAreGone(ObjectKey key) {
    var owners = store.find(key).orElseGet(Json::object).at("/metadata/ownerReferences");
    if (!owners.isEmpty()
        && owners.valueStream().noneMatch(one -> store.containsUid(one.path("uid").asText()))) {
      delete(key);
    }
  }
}
