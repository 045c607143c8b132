package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.hamstring.operator.runtime.Index;
import io.hamstring.operator.spec.SecretContent;
import io.hamstring.operator.spec.SecretKeyReference;
import io.hamstring.operator.spec.SecretResolver;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.telemetry.PipelineKey;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Watches the Secrets and ConfigMaps that pipelines refer to. It has one informer for each name, so
 * the operator does not need the permission to list all Secrets of a namespace. A change triggers a
 * reconciliation.
 */
public final class SecretWatcher {

  private final KubernetesClient client;
  private final Consumer<PipelineKey> onChanged;
  private final Index<SecretName, User> users = new Index<>();
  private final ConcurrentMap<SecretName, SharedIndexInformer<? extends HasMetadata>> informers =
      new ConcurrentHashMap<>();
  private final ConcurrentMap<SecretName, Read> contents = new ConcurrentHashMap<>();

  public SecretWatcher(KubernetesClient client, Consumer<PipelineKey> onChanged) {
    this.client = client;
    this.onChanged = onChanged;
  }

  /** The specs of a pipeline that matter at the same time. They may refer to different Secrets. */
  public enum SpecVersion {
    LATEST,
    APPLIED,
    /** What the proven versions of its stages come from, while others are on trial. */
    PROVEN
  }

  private record User(PipelineKey pipeline, SpecVersion version) {}

  /** The content of a Secret at a resource version, which is empty if it does not exist. */
  private record Read(String version, SecretContent content) {}

  record SecretName(String namespace, SecretKeyReference.Source source) {}

  /**
   * Adds the content of the Secrets to a resolved spec.
   *
   * @throws KubernetesClientException if the API server fails
   */
  public SpecResolution resolve(
      PipelineKey key, SpecVersion version, SpecResolution specResolution) {
    if (specResolution.pipeline().isEmpty()) {
      forget(key, version);
      return specResolution;
    }
    var names =
        SecretResolver.sourcesOf(specResolution.pipeline().get()).stream()
            .map(source -> new SecretName(key.namespace(), source))
            .collect(Collectors.toSet());
    use(new User(key, version), names);
    var found = new HashMap<SecretKeyReference.Source, SecretContent>();
    names.forEach(name -> found.put(name.source(), contentOf(name)));
    return SecretResolver.resolve(specResolution, found);
  }

  /**
   * The hash of the values with which a pod of a proven version would start now; empty if it could
   * not start. They are watched until {@link SpecVersion#PROVEN} is forgotten.
   *
   * @throws KubernetesClientException if the API server fails
   */
  public Optional<String> hashOfProven(PipelineKey key, PodSpec pod) {
    var user = new User(key, SpecVersion.PROVEN);
    var sources = SecretResolver.sourcesOf(pod);
    var names = new HashSet<>(users.keysOf(user));
    if (names.addAll(
        sources.stream().map(source -> new SecretName(key.namespace(), source)).toList())) {
      use(user, names);
    }
    var found = new HashMap<SecretKeyReference.Source, SecretContent>();
    sources.forEach(
        source -> found.put(source, contentOf(new SecretName(key.namespace(), source))));
    return SecretResolver.hashOf(key.namespace(), pod, found);
  }

  private SecretContent contentOf(SecretName name) {
    try {
      var informer = informers.computeIfAbsent(name, this::watch);
      return contents
          .computeIfAbsent(
              name,
              same ->
                  informer.getStore().list().stream()
                      .findFirst()
                      .map(found -> new Read(versionOf(found), SecretContent.of(dataOf(found))))
                      .orElse(new Read("", SecretContent.ABSENT)))
          .content();
    } catch (KubernetesClientException failure) {
      if (failure.getCode() != HttpURLConnection.HTTP_FORBIDDEN
          && failure.getCode() != HttpURLConnection.HTTP_UNAUTHORIZED) {
        throw failure;
      }
      return SecretContent.forbidden(ApiErrors.messageOf(failure));
    } finally {
      // The pipeline may have been deleted while the informer started.
      stopIfUnused(name);
    }
  }

  private static Map<String, byte[]> dataOf(Object found) {
    return found instanceof Secret secret
        ? decoded(secret.getData(), Base64.getDecoder()::decode)
        : decoded(((ConfigMap) found).getData(), value -> value.getBytes(StandardCharsets.UTF_8));
  }

  private static Map<String, byte[]> decoded(
      Map<String, String> data, Function<String, byte[]> decoder) {
    return Optional.ofNullable(data).orElse(Map.of()).entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> decoder.apply(entry.getValue())));
  }

  private SharedIndexInformer<? extends HasMetadata> watch(SecretName name) {
    var source = name.source().name();
    return name.source().kind() == SecretKeyReference.Kind.SECRET
        ? watch(name, client.secrets().inNamespace(name.namespace()).withName(source))
        : watch(name, client.configMaps().inNamespace(name.namespace()).withName(source));
  }

  /** Reads the Secret and starts to watch it. After any later failure, the informer tries again. */
  private <R extends HasMetadata> SharedIndexInformer<R> watch(
      SecretName name, Resource<R> resource) {
    // If the permission is missing, this throws an exception. An informer would log an error.
    resource.get();
    return resource
        .runnableInformer(0)
        .exceptionHandler((isStarted, failure) -> isStarted)
        .addEventHandler(
            new ResourceEventHandler<>() {
              @Override
              public void onAdd(R added) {
                changed(name, versionOf(added));
              }

              @Override
              public void onUpdate(R before, R updated) {
                changed(name, versionOf(updated));
              }

              @Override
              public void onDelete(R deleted, boolean isFinalStateUnknown) {
                changed(name, "");
              }
            })
        .run();
  }

  private static String versionOf(HasMetadata object) {
    return object.getMetadata().getResourceVersion();
  }

  /**
   * Without a content that was read before, a reconciliation is already on its way. The event of
   * the informer's first list can arrive after that content was read, and is no change.
   */
  private void changed(SecretName name, String version) {
    // Unlike get, this waits for a read that is in progress.
    var read = contents.compute(name, (_, known) -> known);
    if (read != null && !read.version().equals(version) && contents.remove(name, read)) {
      users.valuesOf(name).forEach(user -> onChanged.accept(user.pipeline()));
    }
  }

  /**
   * Whether the operator is not allowed to read one of the pipeline's Secrets, and has to try again
   * because no event reports a change.
   */
  public boolean hasForbiddenSecret(PipelineKey key) {
    return Stream.of(SpecVersion.values())
        .map(version -> users.keysOf(new User(key, version)))
        .anyMatch(names -> !informers.keySet().containsAll(names));
  }

  public void forget(PipelineKey key) {
    Stream.of(SpecVersion.values()).forEach(version -> use(new User(key, version), Set.of()));
  }

  public void forget(PipelineKey key, SpecVersion version) {
    use(new User(key, version), Set.of());
  }

  /** Notes the Secrets of a pipeline, and stops to watch those that no pipeline uses any more. */
  private void use(User user, Set<SecretName> names) {
    users.replace(user, names).forEach(this::stopIfUnused);
  }

  private void stopIfUnused(SecretName name) {
    informers.computeIfPresent(
        name,
        (same, informer) -> {
          if (users.hasKey(name)) {
            return informer;
          }
          informer.stop();
          contents.remove(name);
          return null;
        });
  }

  public void close() {
    informers.values().forEach(SharedIndexInformer::stop);
  }
}
