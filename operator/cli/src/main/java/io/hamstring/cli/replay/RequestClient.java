package io.hamstring.cli.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import java.io.IOException;
import java.net.HttpURLConnection;

/**
 * Reads and replaces one stage's entry in a pipeline's {@code spec.replays}, through the Kubernetes
 * API.
 */
record RequestClient(Resource<HamstringPipeline> pipeline, String stage) {

  /**
   * The maximum number of attempts to patch the pipeline. A patch fails with HTTP 409 (Conflict) if
   * the resource version has changed since the read, which happens with every status update.
   */
  private static final int MAX_ATTEMPTS = 10;

  /**
   * Computes the stage's new entry in {@code spec.replays}. It is called again with a fresh
   * snapshot if the pipeline changed before the patch was applied.
   */
  @FunctionalInterface
  interface Edit {

    /** Returns the new entry, or a missing node to remove the entry. */
    JsonNode entryFor(StageRequests current) throws IOException;
  }

  StageRequests read() throws IOException {
    var resource = pipeline.get();
    if (resource == null) {
      throw new IOException("the pipeline was deleted");
    }
    return new StageRequests(resource, stage);
  }

  /**
   * Applies the edit with optimistic locking. If the pipeline was modified concurrently (HTTP 409),
   * reads it again and retries.
   */
  void update(Edit edit) throws IOException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      var current = read();
      var entry = edit.entryFor(current);
      if (entry.equals(current.entry()) || patch(current, entry)) {
        return;
      }
    }
    throw new IOException(
        "cannot update spec.replays because the pipeline keeps changing; try again");
  }

  private boolean patch(StageRequests current, JsonNode entry) throws IOException {
    var list = current.listWith(entry);
    var patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("metadata")
        .put("resourceVersion", current.resource().getMetadata().getResourceVersion());
    patch.putObject("spec").set("replays", list.isEmpty() ? null : list);
    var context = PatchContext.of(PatchType.JSON_MERGE);
    context.setFieldManager("hamstring-replay");
    try {
      pipeline.patch(context, patch.toString());
      return true;
    } catch (KubernetesClientException failure) {
      if (failure.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return false;
      }
      // Omit the client's own message. It contains the API server URL, which in a local run is a
      // secret.
      throw new IOException(
          failure.getStatus() == null || failure.getCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR
              ? ("the API server did not confirm the change%s; check 'hamstring status' before"
                      + " retrying")
                  .formatted(
                      failure.getStatus() == null
                          ? ""
                          : " (" + failure.getStatus().getMessage() + ")")
              : ("the API server rejected the change (%s); if you are not allowed to patch the"
                      + " pipeline, use --print")
                  .formatted(failure.getStatus().getMessage()),
          failure);
    }
  }
}
