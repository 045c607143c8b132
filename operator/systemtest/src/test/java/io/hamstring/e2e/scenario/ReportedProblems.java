package io.hamstring.e2e.scenario;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reads problems from the status of a pipeline. */
final class ReportedProblems {

  private ReportedProblems() {}

  /** The problems of this type that {@code hamstring status} shows, with reason and message. */
  static List<String> problemsOf(HamstringPipeline resource, String type) {
    var status = resource.getStatus();
    var ofStages =
        status.stages.stream()
            .flatMap(stage -> Stream.ofNullable(stage.problems))
            .flatMap(List::stream);
    return Stream.concat(status.conditions.stream(), ofStages)
        .filter(condition -> condition.type.equals(type) && condition.status.equals("True"))
        .map(condition -> condition.reason + ": " + condition.message)
        .toList();
  }

  /** Collects each DataLoss until the cluster closes, however briefly it is reported. */
  static Set<String> recordDataLoss(ScenarioPipeline pipeline) {
    Set<String> losses = ConcurrentHashMap.newKeySet();
    var handler =
        new ResourceEventHandler<HamstringPipeline>() {
          @Override
          public void onAdd(HamstringPipeline resource) {
            losses.addAll(problemsOf(resource, "DataLoss"));
          }

          @Override
          public void onUpdate(HamstringPipeline before, HamstringPipeline resource) {
            onAdd(resource);
          }

          @Override
          public void onDelete(HamstringPipeline resource, boolean isStateUnknown) {
            onAdd(resource);
          }
        };
    pipeline.client().resources(HamstringPipeline.class).inAnyNamespace().inform(handler);
    return losses;
  }
}
