package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.desired.Replicas;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.resources.DeploymentDecision;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.resources.ReportTokens;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.spec.FeederGraph;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.Suspension;
import io.hamstring.operator.stage.StagePlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the Kubernetes objects of a resolved pipeline, and writes them as its plans say. */
public record PipelineApplier(
    WorkerImage workerImage,
    boolean disruptionBudgets,
    RoleTokenKeyStore roleTokens,
    ReportTokens reportTokens,
    ResourceApplier resourceApplier) {

  /** The objects derived from the spec alone. Draining stages have none. */
  public List<HasMetadata> desired(Pipeline pipeline, DrainPlanner.Result draining) {
    var current =
        pipeline.with(pipeline.stages().stream().filter(stage -> !stage.isDraining()).toList());
    var desired =
        DesiredResources.of(current, workerImage, roleTokens.tokenOf(current)).stream()
            .filter(this::isEnabled)
            .toList();
    draining.annotate(current, desired);
    return desired;
  }

  private boolean isEnabled(HasMetadata object) {
    return disruptionBudgets || !(object instanceof PodDisruptionBudget);
  }

  /** Applies all objects, and deletes those that no plan needs. */
  public ApplyResult apply(
      HamstringPipeline owner,
      PipelineObjects snapshot,
      List<HasMetadata> desired,
      List<PlannedStage> stages,
      Drain drain) {
    var chains = timeChains(snapshot, stages, drain);
    var objects = new ArrayList<HasMetadata>();
    for (var object : desired) {
      objects.addAll(
          object instanceof Deployment deployment
              ? objectsOf(owner, deployment, stages, chains)
              : List.of(object));
    }
    stages.forEach(
        planned -> configMapWhileDraining(planned, stages, chains).ifPresent(objects::add));
    var kept = namesToKeep(stages);
    return resourceApplier.apply(
        owner,
        snapshot,
        objects,
        decisions(stages),
        withDefaultAccount(owner, stages),
        object -> isEnabled(object) && kept.contains(object.getMetadata().getName()));
  }

  /**
   * Applies the plans of existing stages, for use while the latest spec cannot be applied. It
   * creates no stage and deletes nothing.
   */
  public ApplyResult applyPlansOnly(
      HamstringPipeline owner,
      PipelineObjects snapshot,
      List<HasMetadata> desired,
      List<PlannedStage> stages,
      Drain drain) {
    var chains = timeChains(snapshot, stages, drain);
    var existing = stages.stream().filter(planned -> planned.live().isPresent()).toList();
    var objects = new ArrayList<HasMetadata>();
    for (var object : desired) {
      if (object instanceof Deployment deployment) {
        objects.addAll(objectsOf(owner, deployment, existing, chains));
      }
    }
    return resourceApplier.applyWithoutDeleting(
        owner, snapshot, objects, decisions(existing), withDefaultAccount(owner, existing));
  }

  /** Scales the Deployments of the suspended stages to zero, and changes nothing else. */
  public ApplyResult stop(
      HamstringPipeline owner, PipelineObjects snapshot, Suspension suspension) {
    var decisions =
        snapshot.deployments().stream()
            .map(
                live -> live.getMetadata().getLabels().getOrDefault(ReservedPodNames.COMPONENT, ""))
            .filter(stage -> suspension.ofPipeline() || suspension.ofStages().contains(stage))
            .flatMap(stage -> snapshot.deploymentOf(stage).stream())
            .map(live -> scaled(live, 0))
            .toList();
    return resourceApplier.applyWithoutDeleting(owner, snapshot, List.of(), decisions, Set.of());
  }

  /**
   * The names of the Deployments whose planned pods use the pipeline's default service account.
   * This depends on the plan, because a rollback may restore a different account than the one in
   * the spec.
   */
  private static Set<String> withDefaultAccount(
      HamstringPipeline owner, List<PlannedStage> stages) {
    var account = Optional.of(DesiredResources.defaultAccountOf(owner.getMetadata().getName()));
    return stages.stream()
        .filter(planned -> planned.stage().template().pod().getServiceAccountName() == null)
        .filter(
            planned ->
                planned
                    .template()
                    .map(pod -> pod.getSpec().getServiceAccountName())
                    .equals(account))
        .map(planned -> planned.stage().objectName())
        .collect(Collectors.toSet());
  }

  /**
   * The rollout ConfigMap of a stage, and its Deployment if the plan has a pod template. The
   * ConfigMap comes first, so that a new worker knows that it is on trial.
   */
  private List<HasMetadata> objectsOf(
      HamstringPipeline owner,
      Deployment desired,
      List<PlannedStage> stages,
      Map<String, TimeChain> chains) {
    var objects = new ArrayList<HasMetadata>();
    for (var planned : stages) {
      if (planned.stage().objectName().equals(desired.getMetadata().getName())) {
        var stage = ManagedPipelines.keyOf(owner).stage(planned.stage().name());
        var token = reportTokens.of(stage, owner.getMetadata().getUid(), planned.rolloutEntries());
        var stored =
            RolloutConfigMap.of(
                    planned.plan(), planned.fallback(), token, feedersOf(planned, stages))
                .with(
                    chains.getOrDefault(planned.stage().name(), TimeChain.NONE),
                    new RolloutConfigMap(planned.rolloutEntries()));
        objects.add(configMap(desired, planned, stored));
        if (planned.template().isPresent()) {
          objects.add(deployment(desired, planned, stored.fallbackHash()));
        }
      }
    }
    return objects;
  }

  private static Map<String, TimeChain> timeChains(
      PipelineObjects snapshot, List<PlannedStage> stages, Drain drain) {
    return new TimeChainEntries(
            stages.stream().map(PlannedStage::stage).toList(),
            stage -> new RolloutConfigMap(snapshot.rolloutEntriesOf(stage)).timeChain(),
            drain)
        .byStage();
  }

  private static List<Feeder> feedersOf(PlannedStage planned, List<PlannedStage> stages) {
    return new FeederGraph(stages.stream().map(PlannedStage::stage).toList())
        .feedersForWorkersOf(
            planned.stage(),
            new RolloutConfigMap(planned.rolloutEntries()).feeders(),
            planned.mayRunOlderVersion());
  }

  /**
   * The rollout ConfigMap of a draining stage, if its feeders or its chain have changed. Otherwise,
   * the stage could wait forever for a feeder that was removed too.
   */
  private static Optional<ConfigMap> configMapWhileDraining(
      PlannedStage planned, List<PlannedStage> stages, Map<String, TimeChain> chains) {
    if (!planned.stage().isDraining()) {
      return Optional.empty();
    }
    var stored = new RolloutConfigMap(planned.rolloutEntries());
    var feeders = feedersOf(planned, stages);
    var chain = chains.getOrDefault(planned.stage().name(), TimeChain.NONE);
    return planned
        .live()
        .filter(_ -> !feeders.equals(stored.feeders()) || !chain.equals(stored.timeChain()))
        .map(live -> configMap(live.object(), planned, stored.with(feeders).with(chain, stored)));
  }

  private static ConfigMap configMap(
      Deployment deployment, PlannedStage planned, RolloutConfigMap stored) {
    var metadata = deployment.getMetadata();
    var configMap =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withNamespace(metadata.getNamespace())
            .withName(planned.stage().rolloutStateName())
            .withLabels(metadata.getLabels())
            .withAnnotations(metadata.getAnnotations())
            .withOwnerReferences(metadata.getOwnerReferences())
            .endMetadata()
            .withData(stored.entries())
            .build();
    configMap.getMetadata().getAnnotations().keySet().retainAll(Set.of(DesiredResources.PIPELINE));
    return configMap;
  }

  /**
   * Returns the Deployment with the plan's pod template, strategy and replicas.
   *
   * <p>If the stage is scaled externally, the current replica count is included, because the API
   * server would reset an omitted field to 1. In that case the resource version is set too, so that
   * the write is rejected if the Deployment was scaled in the meantime.
   */
  private static Deployment deployment(
      Deployment desired, PlannedStage planned, Optional<String> fallbackHash) {
    var deployment = new DeploymentBuilder(desired).build();
    var metadata = deployment.getMetadata();
    var replicas = planned.plan().replicas();
    deployment.getSpec().setTemplate(planned.template().orElseThrow());
    deployment.getSpec().setStrategy(strategy(planned.plan()));
    if (replicas.isOwn() || planned.live().isEmpty() && replicas.count() != 1) {
      deployment.getSpec().setReplicas(replicas.count());
    } else {
      planned
          .live()
          .map(StageDeployment::object)
          .filter(live -> live.getSpec().getReplicas() != null)
          .ifPresent(
              live -> {
                deployment.getSpec().setReplicas(replicas.count());
                metadata.setResourceVersion(live.getMetadata().getResourceVersion());
              });
    }
    replicas
        .beforeStop()
        .ifPresent(
            count ->
                metadata
                    .getAnnotations()
                    .put(DeploymentDecision.REPLICAS_BEFORE_STOP, String.valueOf(count)));
    fallbackHash.ifPresent(
        hash -> metadata.getAnnotations().put(RolloutConfigMap.FALLBACK_HASH, hash));
    return deployment;
  }

  private static DeploymentStrategy strategy(StagePlan plan) {
    return switch (plan.strategy()) {
      case START_FIRST -> rollingUpdate(1, new IntOrString(0));
      case START_ALL -> rollingUpdate(Math.max(1, plan.replicas().count()), new IntOrString(0));
      case STOP_FIRST -> rollingUpdate(0, new IntOrString(1));
      case REPLACE_ALL -> rollingUpdate(0, new IntOrString("100%"));
      case RECREATE -> new DeploymentStrategy(null, "Recreate");
    };
  }

  private static DeploymentStrategy rollingUpdate(int maxSurge, IntOrString maxUnavailable) {
    return new DeploymentStrategy(
        new RollingUpdateDeployment(new IntOrString(maxSurge), maxUnavailable), "RollingUpdate");
  }

  private static List<DeploymentDecision> decisions(List<PlannedStage> stages) {
    var decisions = new ArrayList<DeploymentDecision>();
    for (var planned : stages) {
      var plan = planned.plan();
      decisions.add(
          new DeploymentDecision(
              planned.stage().objectName(),
              plan.replicas(),
              plan.isHalted(),
              plan.mayRunOldTemplate()));
      planned
          .predecessor()
          .ifPresent(live -> decisions.add(scaled(live, plan.predecessorReplicas())));
    }
    return decisions;
  }

  /**
   * The decision for a Deployment without a plan, such as the one with a renamed stage's former
   * name. When it is scaled to zero, its replica count is stored for a later start.
   */
  private static DeploymentDecision scaled(StageDeployment live, int replicas) {
    var before = live.replicas() > 0 ? OptionalInt.of(live.replicas()) : live.replicasBeforeStop();
    return new DeploymentDecision(
        live.object().getMetadata().getName(),
        new Replicas(replicas, true, replicas > 0 ? OptionalInt.empty() : before),
        false,
        true);
  }

  private static Set<String> namesToKeep(List<PlannedStage> stages) {
    var names = new HashSet<String>();
    for (var planned : stages) {
      names.add(planned.stage().objectName());
      planned.predecessor().ifPresent(live -> names.add(live.object().getMetadata().getName()));
      planned
          .fallback()
          .flatMap(template -> ReservedPodNames.configOf(template.getSpec()))
          .ifPresent(names::add);
    }
    return names;
  }
}
