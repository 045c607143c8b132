package io.hamstring.operator.spec;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.hamstring.operator.message.Advice;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the content of Secrets to a pipeline: the credentials of the operator's client, and a hash
 * for each stage. A missing or invalid value becomes a problem that names the Secret and the key,
 * but never the value.
 *
 * <p>The hash uses a salt and PBKDF2, because more people can read a Deployment than a Secret.
 */
public final class SecretResolver {

  private static final String PEM = "-----BEGIN ";

  private final Pipeline pipeline;
  private final Map<Source, SecretContent> contents;
  private final String afterRemedy;
  private final ProblemCollector problems = new ProblemCollector();
  private final ProblemCollector missing = new ProblemCollector();

  private SecretResolver(
      Pipeline pipeline, Map<Source, SecretContent> contents, boolean isWatched) {
    this.afterRemedy = isWatched ? Advice.CHANGE_IS_DETECTED.text() : "";
    this.pipeline = pipeline;
    this.contents = contents;
  }

  public static SortedSet<Source> sourcesOf(Pipeline pipeline) {
    var sources = new TreeSet<Source>();
    referencesOf(pipeline).forEach(key -> sources.add(key.source()));
    return sources;
  }

  /**
   * The spec with the content of its Secrets; unchanged if it refers to none or has problems.
   *
   * @param contents the content of all Secrets in {@link #sourcesOf(Pipeline)}
   */
  public static SpecResolution resolve(
      SpecResolution specResolution, Map<Source, SecretContent> contents) {
    return specResolution
        .pipeline()
        .map(
            pipeline ->
                new SecretResolver(pipeline, contents, true)
                    .resolution(specResolution.specWarnings()))
        .orElse(specResolution);
  }

  /** Checks only the references to the given objects, for validation without a cluster. */
  public static List<SpecProblem> problemsIn(
      Pipeline pipeline, Map<Source, SecretContent> contents) {
    var resolver = new SecretResolver(pipeline, contents, false);
    referencesOf(pipeline).stream()
        .filter(key -> contents.containsKey(key.source()))
        .forEach(resolver::check);
    return resolver.problems.problems();
  }

  private SpecResolution resolution(List<SpecProblem> earlierWarnings) {
    referencesOf(pipeline).forEach(this::check);
    var warnings = Stream.concat(earlierWarnings.stream(), problems.warnings().stream()).toList();
    if (problems.hasProblems()) {
      return problems.problems().equals(missing.problems())
          ? SpecResolution.missingSecrets(problems.problems(), warnings)
          : SpecResolution.invalid(problems.problems(), warnings);
    }
    var access = pipeline.access();
    var files = access.operator().files();
    var settings = new TreeMap<>(access.operatorClient());
    settings.putAll(access.operator().security().clientSettings(file -> textOf(files.get(file))));
    var stages =
        pipeline.stages().stream()
            .map(
                stage ->
                    stage.withSecrets(
                        hashOf(pipeline.namespace(), referencesOf(pipeline, stage), contents)))
            .toList();
    return SpecResolution.of(pipeline.with(access.with(settings), stages), warnings);
  }

  /** The Secrets and ConfigMaps whose values are part of the version of this pod. */
  public static Set<Source> sourcesOf(PodSpec pod) {
    return referencesOf(pod).stream().map(SecretKeyReference::source).collect(Collectors.toSet());
  }

  /**
   * The hash of the values with which such a pod would start now; empty if it could not start.
   *
   * @param contents the content of its {@link #sourcesOf(PodSpec) sources}
   */
  public static Optional<String> hashOf(
      String namespace, PodSpec pod, Map<Source, SecretContent> contents) {
    var references = referencesOf(pod);
    var lacksOne =
        references.stream()
            .anyMatch(
                key ->
                    key.content() != Content.OPTIONAL
                        && contents.get(key.source()).state == SecretContent.State.ABSENT);
    return lacksOne ? Optional.empty() : Optional.of(hashOf(namespace, references, contents));
  }

  /** Changes if one of the values changes; empty if there are none. */
  private static String hashOf(
      String namespace, Set<SecretKeyReference> references, Map<Source, SecretContent> contents) {
    var hashes = new TreeMap<String, String>();
    for (var reference : references) {
      var content = contents.getOrDefault(reference.source(), SecretContent.ABSENT);
      var owner = namespace + "/" + reference.source();
      if (reference.key() == null
          ? !content.data.isEmpty()
          : content.data.containsKey(reference.key())) {
        hashes.put(owner + "/" + reference.key(), content.hashOf(reference.key(), owner));
      }
    }
    return hashes.isEmpty() ? "" : ContentHash.of(hashes.toString());
  }

  private static Set<SecretKeyReference> referencesOf(Pipeline pipeline) {
    var keys = new LinkedHashSet<>(pipeline.access().operator().files().values());
    pipeline.stages().forEach(stage -> keys.addAll(referencesOf(pipeline, stage)));
    return keys;
  }

  /**
   * The Secret keys that the pods of a stage read when they start. Mounted volumes are left out
   * because Kubernetes updates their files.
   */
  private static Set<SecretKeyReference> referencesOf(Pipeline pipeline, PipelineStage stage) {
    var keys = new LinkedHashSet<>(pipeline.access().workers().files().values());
    keys.addAll(stage.secretFiles().values());
    Function<String, SpecField> field = owner -> new SpecField(stage.name(), "environment" + owner);
    var template = stage.template();
    addEnvironment(template.worker(), field.apply(""), keys);
    if (template.sidecar() != null) {
      addEnvironment(template.sidecar(), field.apply(" of the processor"), keys);
    }
    Stream.of(template.pod().getInitContainers(), template.pod().getContainers())
        .flatMap(List::stream)
        .forEach(one -> addEnvironment(one, field.apply(" of container " + one.getName()), keys));
    return keys;
  }

  /** The same keys, from the pod that was built for a stage. */
  private static Set<SecretKeyReference> referencesOf(PodSpec pod) {
    var keys = new LinkedHashSet<SecretKeyReference>();
    Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .forEach(one -> addEnvironment(one, SpecField.at(one.getName()), keys));
    pod.getVolumes().stream()
        .filter(
            volume ->
                volume.getName().equals(ReservedPodNames.SECRETS_VOLUME)
                    && volume.getProjected() != null)
        .flatMap(volume -> volume.getProjected().getSources().stream())
        .forEach(projection -> addFiles(projection, keys));
    return keys;
  }

  private static void addFiles(VolumeProjection projection, Set<SecretKeyReference> keys) {
    var secret = projection.getSecret();
    var configMap = projection.getConfigMap();
    var source =
        secret != null
            ? Source.secret(secret.getName())
            : new Source(SecretKeyReference.Kind.CONFIG_MAP, configMap.getName());
    for (var item : secret != null ? secret.getItems() : configMap.getItems()) {
      keys.add(
          new SecretKeyReference(source, item.getKey(), SpecField.at(item.getPath()), Content.ANY));
    }
  }

  private static void addEnvironment(
      Container container, SpecField field, Set<SecretKeyReference> keys) {
    for (var variable : container.getEnv()) {
      var from = variable.getValueFrom() == null ? null : variable.getValueFrom().getSecretKeyRef();
      if (from != null && from.getName() != null && from.getKey() != null) {
        keys.add(
            new SecretKeyReference(
                from.getName(), from.getKey(), field, contentOf(from.getOptional())));
      }
    }
    for (var source : container.getEnvFrom()) {
      var from = source.getSecretRef();
      if (from != null && from.getName() != null) {
        keys.add(
            new SecretKeyReference(from.getName(), null, field, contentOf(from.getOptional())));
      }
    }
  }

  private static Content contentOf(Boolean optional) {
    return Boolean.TRUE.equals(optional) ? Content.OPTIONAL : Content.ANY;
  }

  private void check(SecretKeyReference key) {
    var content = contents.getOrDefault(key.source(), SecretContent.ABSENT);
    switch (content.state) {
      case PRESENT -> {
        if (key.key() == null) {
          return;
        }
        if (content.data.containsKey(key.key())) {
          checkForm(key);
        } else if (key.content() != Content.OPTIONAL) {
          addMissing(
              key,
              "refers to key '%s', which %s does not have (it has: %s)"
                  .formatted(key.key(), key.source(), content.keys()),
              "add the key or correct the name" + afterRemedy);
        }
      }
      case ABSENT -> {
        if (key.content() != Content.OPTIONAL) {
          addMissing(
              key,
              "refers to %s%s, which does not exist in namespace '%s'"
                  .formatted(
                      key.source(),
                      key.key() == null ? "" : " (key '" + key.key() + "')",
                      pipeline.namespace()),
              Advice.CREATE_SOURCE.text() + afterRemedy);
        }
      }
      case FORBIDDEN -> {
        var what = "refers to " + key.source() + ", which the operator is not allowed to read";
        var remedy = howToAllow(key.source());
        if (key.isForContainersOnly()) {
          problems.warn(
              key.field(),
              what
                  + ", so the workers are not restarted when it changes; to change that, "
                  + remedy);
        } else {
          problems.add(key.field(), what + " (" + content.detail + ")", remedy);
        }
      }
    }
  }

  private void addMissing(SecretKeyReference key, String fault, String remedy) {
    problems.add(key.field(), fault, remedy);
    missing.add(key.field(), fault, remedy);
  }

  /** The command replaces the namespace's list, which other pipelines may need. */
  private String howToAllow(Source source) {
    if (source.kind() != SecretKeyReference.Kind.SECRET) {
      return "allow the operator's service account to get, list and watch it";
    }
    return ("add it to the chart's rbac.secrets: helm upgrade <release> <chart> --namespace <its"
            + " namespace> --reset-then-reuse-values --set 'rbac.secrets.%s={<present names>,%s}'")
        .formatted(pipeline.namespace(), source.name());
  }

  private void checkForm(SecretKeyReference key) {
    var text = textOf(key);
    var what = "refers to key '" + key.key() + "' of " + key.source() + ", which ";
    switch (key.content()) {
      case PASSWORD -> {
        if (text.isBlank()) {
          problems.add(key.field(), what + "is empty", "set the password there");
        }
      }
      case CERTIFICATES -> {
        if (!text.contains(PEM + "CERTIFICATE")) {
          problems.add(key.field(), what + "has no PEM certificate", "add the certificate there");
        }
      }
      case PRIVATE_KEY -> {
        if (!text.contains(PEM + "PRIVATE KEY")) {
          problems.add(
              key.field(),
              what + "has " + faultOfKey(text),
              "use a PEM key in PKCS#8 format without a password (cert-manager:"
                  + " privateKey.encoding: PKCS8)");
        }
      }
      case ANY, OPTIONAL -> {}
    }
  }

  private static String faultOfKey(String text) {
    if (text.contains(PEM + "ENCRYPTED PRIVATE KEY")) {
      return "an encrypted key";
    }
    return text.contains("PRIVATE KEY-----")
        ? "a key in a format that Java cannot read"
        : "no PEM key";
  }

  private String textOf(SecretKeyReference key) {
    return new String(contents.get(key.source()).data.get(key.key()), StandardCharsets.UTF_8);
  }
}
