package io.hamstring.operator.stage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A Deployment with the rules by which Kubernetes scales its ReplicaSets and their pods. */
final class DeploymentModel<P extends DeploymentModel.Pod> {

  interface Pod {
    String version();

    boolean isAvailable();
  }

  final List<P> pods = new ArrayList<>();

  /** The replicas of each ReplicaSet, the oldest first. */
  private final Map<String, Integer> sets = new LinkedHashMap<>();

  private final Function<String, P> newPod;
  private final BooleanSupplier hasRoom;

  private String version;
  private int replicas;
  private int replicasBefore;
  private int maxSurge;
  private int maxUnavailable;

  DeploymentModel(Function<String, P> newPod, BooleanSupplier hasRoom) {
    this.newPod = newPod;
    this.hasRoom = hasRoom;
  }

  void update(String newVersion, int surge, int unavailable) {
    version = newVersion;
    maxSurge = surge;
    maxUnavailable = unavailable;
    sets.putIfAbsent(version, 0);
  }

  void scale(int count) {
    replicas = count;
  }

  String version() {
    return version;
  }

  int replicas() {
    return replicas;
  }

  boolean lacksPods() {
    return pods.size() < total();
  }

  /** One pass of the Deployment controller, and one of the ReplicaSet controller. */
  void reconcile() {
    if (replicas != replicasBefore && total() > 0) {
      scaleProportionally();
    } else {
      roll();
    }
    replicasBefore = replicas;
    sets.keySet().forEach(this::deleteSurplus);
    sets.forEach(
        (set, count) -> {
          while (podsOf(set).size() < count && hasRoom.getAsBoolean()) {
            pods.add(newPod.apply(set));
          }
        });
  }

  private void scaleProportionally() {
    var active =
        sets.keySet().stream()
            .filter(set -> sets.get(set) > 0)
            .sorted(Comparator.comparing(sets::get).reversed())
            .toList();
    int allowed = replicas == 0 || active.size() == 1 ? replicas : replicas + maxSurge;
    int before = total();
    active.forEach(set -> sets.put(set, Math.round((float) sets.get(set) * allowed / before)));
    sets.merge(active.get(0), allowed - total(), (count, rest) -> Math.max(0, count + rest));
  }

  private void roll() {
    int current = sets.get(version);
    sets.put(version, Math.min(replicas, current + Math.max(0, replicas + maxSurge - total())));
    int minAvailable = replicas - Math.min(replicas, maxUnavailable);
    int removable = total() - minAvailable - (sets.get(version) - available(version));
    if (removable <= 0) {
      return;
    }
    var old = sets.keySet().stream().filter(set -> !set.equals(version)).toList();
    for (var set : old) {
      int unhealthy = Math.max(0, Math.min(removable, sets.get(set) - available(set)));
      sets.merge(set, -unhealthy, Integer::sum);
      removable -= unhealthy;
    }
    int surplus = (int) pods.stream().filter(Pod::isAvailable).count() - minAvailable;
    for (var set : old) {
      int healthy = Math.max(0, Math.min(surplus, sets.get(set)));
      sets.merge(set, -healthy, Integer::sum);
      surplus -= healthy;
    }
  }

  private void deleteSurplus(String set) {
    var own = podsOf(set).stream().sorted(Comparator.comparing(Pod::isAvailable)).toList();
    pods.removeAll(own.subList(0, Math.max(0, own.size() - sets.get(set))));
  }

  private int total() {
    return sets.values().stream().mapToInt(Integer::intValue).sum();
  }

  private List<P> podsOf(String set) {
    return pods.stream().filter(pod -> pod.version().equals(set)).toList();
  }

  private int available(String set) {
    return (int) podsOf(set).stream().filter(Pod::isAvailable).count();
  }

  /** The number of pods of each version, such as {@code a=1,b=2}. */
  String describePods() {
    return pods.isEmpty()
        ? "none"
        : sets.keySet().stream()
            .filter(set -> !podsOf(set).isEmpty())
            .sorted()
            .map(set -> set + "=" + podsOf(set).size())
            .collect(Collectors.joining(","));
  }
}
