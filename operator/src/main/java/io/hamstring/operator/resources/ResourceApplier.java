package io.hamstring.operator.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.ContentHash;
import io.hamstring.operator.spec.ReservedPodNames;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the desired resources of one pipeline with server-side apply and deletes resources that
 * are no longer desired. It writes nothing if nothing differs, and does not touch fields of other
 * owners.
 *
 * <p>It changes an object only if the pipeline owns it, or if it has the operator's label and no
 * owner. The annotation {@code hamstring.io/applied} is a hash of what was applied: comparing
 * fields misses those that are no longer wanted, and {@code managedFields} is too large to cache.
 * It compares with the step's snapshot. A later change by somebody else triggers another
 * reconciliation, which reverts and reports it. The snapshot may be stale, so it asks whether the
 * pipeline still exists before its first write.
 */
public final class ResourceApplier {

  public static final String FIELD_MANAGER = "hamstring-operator";

  /**
   * Annotation: hash of the last applied state. Only it reveals that a field is no longer desired.
   */
  public static final String APPLIED_HASH = "hamstring.io/applied";

  private static final Logger LOG = LoggerFactory.getLogger(ResourceApplier.class);

  private final KubernetesClient client;
  private final ObjectCache cache;
  private final KubernetesSerialization serialization;
  private final Set<String> createdSecrets = ConcurrentHashMap.newKeySet();
  private final AppliedVersions appliedVersions = new AppliedVersions();

  public ResourceApplier(KubernetesClient client, ObjectCache cache) {
    this.client = client;
    this.cache = cache;
    this.serialization = client.getKubernetesSerialization();
  }

  /**
   * Applies all {@code desired} resources and deletes the others. A rejected resource does not stop
   * the rest.
   *
   * @param decisions for Deployments that exist afterwards, whether they are desired or kept
   * @param withDefaultAccount names of Deployments whose spec has not chosen their ServiceAccount.
   *     If that belongs to somebody else, their template counts as refused.
   * @param kept resources that stay although they may not be desired
   * @throws PipelineGoneException if the owner no longer exists or is being deleted
   */
  public ApplyResult apply(
      HamstringPipeline owner,
      PipelineObjects snapshot,
      List<HasMetadata> desired,
      List<DeploymentDecision> decisions,
      Set<String> withDefaultAccount,
      Predicate<HasMetadata> kept) {
    var applyRun = write(owner, snapshot, desired, decisions, withDefaultAccount);
    prune(
        owner,
        snapshot,
        desired.stream().map(ResourceApplier::idOf).collect(Collectors.toSet()),
        kept,
        applyRun);
    return applyRun.result();
  }

  /** Like {@link #apply}, but all other resources stay. */
  public ApplyResult applyWithoutDeleting(
      HamstringPipeline owner,
      PipelineObjects snapshot,
      List<HasMetadata> desired,
      List<DeploymentDecision> decisions,
      Set<String> withDefaultAccount) {
    return write(owner, snapshot, desired, decisions, withDefaultAccount).result();
  }

  private ApplyRun write(
      HamstringPipeline owner,
      PipelineObjects snapshot,
      List<HasMetadata> desired,
      List<DeploymentDecision> decisions,
      Set<String> withDefaultAccount) {
    var applyRun = new ApplyRun(() -> isAlive(client, owner), cache::isRunning);
    for (var object : desired) {
      if (object instanceof Secret secret) {
        applyRun.attempt("create", secret, () -> createOnce(secret, applyRun));
      } else {
        applyRun.attempt(
            "apply",
            object,
            () -> {
              if (object instanceof Deployment deployment
                  && withDefaultAccount.contains(deployment.getMetadata().getName())) {
                requireOwnAccount(deployment, snapshot, applyRun);
              }
              writeIfDifferent(object, snapshot, applyRun);
            });
      }
    }
    for (var decision : decisions) {
      applyRun
          .latest(Deployment.class, decision.name(), snapshot)
          .filter(live -> live.hasOwnerReferenceFor(owner.getMetadata().getUid()))
          .ifPresent(live -> carryOut(decision, live, applyRun));
    }
    return applyRun;
  }

  /** A foreign account may have rights that the pipeline must not get. */
  private void requireOwnAccount(Deployment desired, PipelineObjects snapshot, ApplyRun applyRun) {
    var namespace = desired.getMetadata().getNamespace();
    var name = desired.getSpec().getTemplate().getSpec().getServiceAccountName();
    var foreign =
        applyRun
            .latest(ServiceAccount.class, name, snapshot)
            .or(
                () ->
                    Optional.ofNullable(
                        client.serviceAccounts().inNamespace(namespace).withName(name).get()))
            .flatMap(account -> whyForeign(account, desired));
    if (foreign.isPresent()) {
      throw new KubernetesClientException(
          ("its pods would use ServiceAccount/%s by default, but %s; specify an account in"
                  + " template.serviceAccountName")
              .formatted(name, foreign.get()));
    }
  }

  /**
   * Stopping always applies. After a transient failure nothing else does, because the next attempt
   * follows in seconds, and should not find workers of the old template started.
   */
  private void carryOut(DeploymentDecision decision, Deployment live, ApplyRun applyRun) {
    var isApplied = !applyRun.failedObjects.contains(idOf(live));
    var isRefused = applyRun.refusedObjects.contains(idOf(live));
    var patch =
        decision.patchFor(
            live, isApplied, applyRun.applied.contains(Deployment.class, decision.name()));
    if (patch.isEmpty()) {
      return;
    }
    if (isApplied || decision.stops() || isRefused && decision.mayRunOldTemplate()) {
      var isPatched =
          applyRun.attempt(
              decision.stops() ? "stop" : "patch", live, () -> patch(live, patch.get(), applyRun));
      if (isPatched && isRefused && decision.mayRunOldTemplate()) {
        // The workers follow the new spec in all that the operator observes.
        applyRun.onChanged(live);
      }
    } else if (isRefused) {
      applyRun.rejected.add(
          ("%s stays at %d replicas, because its old template does not match the spec's Kafka,"
                  + " group, topics or replay")
              .formatted(idOf(live), Objects.requireNonNullElse(live.getSpec().getReplicas(), 1)));
    }
  }

  private void patch(Deployment live, String patch, ApplyRun applyRun) {
    applyRun.requireOwner();
    try {
      var written =
          cache.write(
              live, _ -> client.resource(live).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
      log("patched", written);
      applyRun.onApplied(written);
    } catch (KubernetesClientException failed) {
      // The event of a deletion triggers the next reconciliation.
      if (failed.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw failed;
      }
    }
  }

  /**
   * Whether a pipeline exists and is not being deleted, as the API server has it. What an informer
   * holds may be old, such as after an outage.
   */
  public static boolean isAlive(KubernetesClient client, HamstringPipeline owner) {
    var metadata = owner.getMetadata();
    var stored =
        client
            .resources(HamstringPipeline.class)
            .inNamespace(metadata.getNamespace())
            .withName(metadata.getName())
            .get();
    return stored != null
        && stored.getMetadata().getUid().equals(metadata.getUid())
        && !stored.isMarkedForDeletion();
  }

  /**
   * Deletes what is no longer desired. If a write failed, an older Deployment may still run with
   * its old ConfigMap and ServiceAccount, so these stay until everything is applied.
   */
  private void prune(
      HamstringPipeline owner,
      PipelineObjects snapshot,
      Set<String> wanted,
      Predicate<HasMetadata> kept,
      ApplyRun applyRun) {
    var isApplied = applyRun.result().isSuccess();
    var stays = kept.or(child -> wanted.contains(idOf(child)));
    var leftOver = snapshot.owned().filter(stays.negate()).toList();
    var configMaps =
        leftOver.stream()
            .filter(ConfigMap.class::isInstance)
            .map(child -> child.getMetadata().getName())
            .collect(Collectors.toSet());
    var configMapsInUse =
        isApplied && !configMaps.isEmpty()
            ? new ConfigMapUsers(client)
                .namesInUse(
                    owner, applyRun.deploymentsAfter(snapshot).filter(stays).toList(), configMaps)
            : Optional.<Set<String>>empty();
    for (var child : leftOver) {
      var mayBeInUse =
          child instanceof ConfigMap
              ? configMapsInUse
                  .map(names -> names.contains(child.getMetadata().getName()))
                  .orElse(true)
              : child instanceof ServiceAccount && !isApplied;
      if (!mayBeInUse) {
        applyRun.attempt(
            "delete",
            child,
            () -> {
              applyRun.requireOwner();
              client.resource(child).delete();
              applyRun.onChanged(child);
              log("deleted", child);
            });
      }
    }
  }

  /**
   * Creates a Secret that never changes and is never read: its name contains a hash of the content,
   * so the operator only needs the permission to create Secrets. If somebody deletes it, the next
   * operator creates it again.
   */
  private void createOnce(Secret secret, ApplyRun applyRun) {
    var name = secret.getMetadata().getName();
    if (createdSecrets.contains(name)) {
      return;
    }
    applyRun.requireOwner();
    try {
      client.resource(secret).create();
      log("created", secret);
    } catch (KubernetesClientException failed) {
      if (failed.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw failed;
      }
    }
    createdSecrets.add(name);
  }

  @SuppressWarnings("unchecked")
  private <R extends HasMetadata> void writeIfDifferent(
      R desired, PipelineObjects snapshot, ApplyRun applyRun) {
    var kind = (Class<R>) desired.getClass();
    var seen = snapshot.find(kind, desired.getMetadata().getName());
    // The informers only see resources with the operator's label.
    var actual = seen.or(() -> Optional.ofNullable(client.resource(desired).get()));
    var foreign = actual.flatMap(live -> whyForeign(live, desired));
    if (foreign.isPresent()) {
      if (desired instanceof ServiceAccount) {
        // Only a Deployment that would get it by default has a problem.
        return;
      }
      throw new KubernetesClientException(foreign.get());
    }
    var hash = appliedHashFor(desired);
    var wanted = content(desired);
    wanted.withObject("/metadata/annotations").put(APPLIED_HASH, hash);
    var differences =
        actual
            .map(live -> DesiredStateMatcher.differences(content(live), wanted))
            .orElse(List.of());
    if (actual.isPresent() && differences.isEmpty()) {
      appliedVersions.remember(actual.get());
      applyRun.onApplied(actual.get());
      return;
    }
    applyRun.requireOwner();
    var marked = serialization.clone(desired);
    marked.getMetadata().getAnnotations().put(APPLIED_HASH, hash);
    var written =
        cache.write(
            marked,
            _ ->
                client
                    .resource(marked)
                    .fieldManager(FIELD_MANAGER)
                    .forceConflicts()
                    .serverSideApply());
    log(actual.isEmpty() ? "created" : "applied", marked);
    actual
        .flatMap(live -> appliedVersions.revertedChange(live, written))
        .ifPresent(applyRun.reverted::add);
    appliedVersions.remember(written);
    applyRun.onApplied(written);
    var wasApplied = actual.filter(live -> appliedHashOf(live).equals(hash)).isPresent();
    if (wasApplied) {
      // Somebody else has changed these fields. Those that still differ are set by a mutating
      // webhook.
      var mutated = DesiredStateMatcher.differences(content(written), wanted);
      differences.stream()
          .filter(field -> !mutated.contains(field))
          .findFirst()
          .ifPresent(field -> applyRun.reverted.add(field + " of " + idOf(marked)));
    } else {
      applyRun.onChanged(marked);
    }
  }

  /** The operator never overwrites resources of other owners. */
  private static Optional<String> whyForeign(HasMetadata live, HasMetadata desired) {
    var owner = controllerOf(live);
    var isOurs =
        owner.isPresent()
            ? owner.map(OwnerReference::getUid).equals(controllerOf(desired).map(o -> o.getUid()))
            // A resource of a deleted pipeline can be adopted.
            : live.getMetadata().getLabels() != null
                && ReservedPodNames.OPERATOR.equals(
                    live.getMetadata().getLabels().get(ReservedPodNames.MANAGED_BY));
    return isOurs
        ? Optional.empty()
        : Optional.of(
            owner
                .map(other -> "it belongs to " + other.getKind() + " " + other.getName())
                .orElse("it exists and was not created by this operator"));
  }

  private static Optional<OwnerReference> controllerOf(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }

  /** A Deployment with a resource version has the replicas that others have set. */
  private String appliedHashFor(HasMetadata desired) {
    ObjectNode own = serialization.convertValue(desired, ObjectNode.class);
    if (desired instanceof Deployment && desired.getMetadata().getResourceVersion() != null) {
      own.withObject("/metadata").remove("resourceVersion");
      own.withObject("/spec").remove("replicas");
    }
    return ContentHash.of(own);
  }

  private static String appliedHashOf(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(APPLIED_HASH))
        .orElse("");
  }

  private ObjectNode content(HasMetadata object) {
    ObjectNode content = serialization.convertValue(object, ObjectNode.class);
    content.remove(List.of("apiVersion", "kind", "status"));
    content.withObject("/metadata").remove("resourceVersion");
    return content;
  }

  private static void log(String what, HasMetadata object) {
    LOG.atInfo()
        .addKeyValue("namespace", object.getMetadata().getNamespace())
        .addKeyValue("object", idOf(object))
        .log(what);
  }

  private static String idOf(HasMetadata object) {
    return object.getKind() + "/" + object.getMetadata().getName();
  }

  static final class ApplyRun {

    private final BooleanSupplier isOwnerAlive;
    private final BooleanSupplier hasCaches;
    private boolean ownerChecked;
    private boolean hasChangedWorkers;
    private final List<String> rejected = new ArrayList<>();
    private final List<String> transientFailures = new ArrayList<>();
    private final List<String> reverted = new ArrayList<>();
    private final Set<String> failedObjects = new HashSet<>();
    private final Set<String> refusedObjects = new HashSet<>();

    /** The objects that this run has compared or written, as it left them, by kind and name. */
    private final Table<Class<?>, String, HasMetadata> applied = HashBasedTable.create();

    /**
     * @param isOwnerAlive asks the API server, before the first write, whether the pipeline still
     *     exists
     */
    ApplyRun(BooleanSupplier isOwnerAlive, BooleanSupplier hasCaches) {
      this.hasCaches = hasCaches;
      this.isOwnerAlive = isOwnerAlive;
    }

    /** Returns whether the write has succeeded. */
    boolean attempt(String verb, HasMetadata object, Runnable write) {
      try {
        write.run();
        return true;
      } catch (KubernetesClientException failure) {
        if (isNamespaceTerminating(failure)) {
          throw new PipelineGoneException();
        }
        var message = "cannot " + verb + " " + idOf(object) + ": " + ApiErrors.messageOf(failure);
        failedObjects.add(idOf(object));
        if (ApiErrors.isTransient(failure)) {
          transientFailures.add(message);
        } else {
          rejected.add(message);
          refusedObjects.add(idOf(object));
        }
        return false;
      }
    }

    /** To be called before each change of the cluster. */
    void requireOwner() {
      // To a plan, an empty cache looks like a stage without memory or without pods.
      if (!hasCaches.getAsBoolean()) {
        throw new KubernetesClientException(
            "the operator is stopping", HttpURLConnection.HTTP_UNAVAILABLE, null);
      }
      ownerChecked = ownerChecked || isOwnerAlive.getAsBoolean();
      if (!ownerChecked) {
        throw new PipelineGoneException();
      }
    }

    private static boolean isNamespaceTerminating(KubernetesClientException failure) {
      return Optional.ofNullable(failure.getStatus()).map(Status::getDetails).stream()
          .flatMap(details -> details.getCauses().stream())
          .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
    }

    void onApplied(HasMetadata object) {
      applied.put(object.getClass(), object.getMetadata().getName(), object);
    }

    <R extends HasMetadata> Optional<R> latest(Class<R> kind, String name, PipelineObjects before) {
      return Optional.ofNullable(kind.cast(applied.get(kind, name)))
          .or(() -> before.find(kind, name));
    }

    Stream<Deployment> deploymentsAfter(PipelineObjects before) {
      var written = applied.row(Deployment.class);
      return Stream.concat(
          written.values().stream().map(Deployment.class::cast),
          before.deployments().stream()
              .filter(old -> !written.containsKey(old.getMetadata().getName())));
    }

    void onChanged(HasMetadata object) {
      hasChangedWorkers |= object instanceof Deployment;
    }

    ApplyResult result() {
      return new ApplyResult(rejected, transientFailures, reverted, hasChangedWorkers);
    }
  }
}
