package io.hamstring.operator.resources;

import com.google.common.collect.MapMaker;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reduces the memory footprint of objects before an informer caches them. The objects of one
 * informer are mostly alike, so equal parts are shared between them. Never modify a cached object;
 * modify a copy.
 *
 * <p>Without compaction, these objects would take more than half of the heap.
 */
final class ObjectCompactor {

  /**
   * The lookup key for a piece of an object that several objects can share, such as a probe. It
   * uses a hash of the JSON, because fabric8's {@code hashCode} parses resource quantities, which
   * can fail or be slow. The hash is not truncated, because a collision would mix up the pods of
   * two tenants.
   */
  private record Content(Class<?> type, HashCode json) {}

  private final Map<Content, Object> parts = new MapMaker().weakValues().makeMap();
  private final KubernetesSerialization serialization;

  ObjectCompactor(KubernetesSerialization serialization) {
    this.serialization = serialization;
  }

  /**
   * Compacts the object in place, and removes {@code managedFields}, which are large and which the
   * operator never reads.
   */
  <R extends HasMetadata> R compact(R object) {
    object.getMetadata().setManagedFields(List.of());
    compact(object.getMetadata());
    if (object instanceof Pod pod) {
      Optional.ofNullable(pod.getSpec()).ifPresent(this::compact);
    } else if (object instanceof Deployment deployment && deployment.getSpec() != null) {
      var template = Optional.ofNullable(deployment.getSpec().getTemplate());
      template.map(PodTemplateSpec::getMetadata).ifPresent(this::compact);
      template.map(PodTemplateSpec::getSpec).ifPresent(this::compact);
    }
    return object;
  }

  private void compact(ObjectMeta metadata) {
    metadata.setLabels(shared(metadata.getLabels()));
    metadata.setOwnerReferences(eachShared(metadata.getOwnerReferences()));
  }

  private void compact(PodSpec pod) {
    pod.setVolumes(eachShared(pod.getVolumes()));
    pod.setSecurityContext(shared(pod.getSecurityContext()));
    pod.setAffinity(shared(pod.getAffinity()));
    pod.setTolerations(eachShared(pod.getTolerations()));
    Stream.of(pod.getInitContainers(), pod.getContainers())
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .forEach(this::compact);
  }

  private void compact(Container container) {
    container.setEnv(eachShared(container.getEnv()));
    container.setPorts(eachShared(container.getPorts()));
    container.setVolumeMounts(eachShared(container.getVolumeMounts()));
    container.setResources(shared(container.getResources()));
    container.setSecurityContext(shared(container.getSecurityContext()));
    container.setStartupProbe(shared(container.getStartupProbe()));
    container.setLivenessProbe(shared(container.getLivenessProbe()));
    container.setReadinessProbe(shared(container.getReadinessProbe()));
  }

  private <T> List<T> eachShared(List<T> parts) {
    return parts == null ? null : parts.stream().map(this::shared).toList();
  }

  // The cast is safe because the map key includes the part's class.
  @SuppressWarnings("unchecked")
  private <T> T shared(T part) {
    if (part == null) {
      return null;
    }
    var json = Hashing.sha256().hashString(serialization.asJson(part), StandardCharsets.UTF_8);
    return (T) parts.computeIfAbsent(new Content(part.getClass(), json), _ -> part);
  }
}
