package io.hamstring.e2e.cluster;

import io.fabric8.kubernetes.api.model.PodList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Saves what explains a failure: the objects with their status, the Events, and the pods' logs. */
final class Evidence {

  private Evidence() {}

  static void collect(Kubernetes kubernetes, Path folder) throws IOException {
    Files.createDirectories(folder);
    for (var pod : kubernetes.get("/api/v1/pods", PodList.class).getItems()) {
      var spec = pod.getSpec();
      var containers =
          Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream());
      for (var container : containers.toList()) {
        var source = new TestPod(kubernetes, pod);
        var name = container.getName();
        Files.writeString(
            folder.resolve(source.name() + "." + name + ".log"),
            source.log(name, true) + source.log(name, false));
      }
    }
    Files.writeString(folder.resolve("events.txt"), kubernetes.kubectl("events -A"));
    Files.writeString(
        folder.resolve("workloads.yaml"),
        kubernetes.kubectl("get deployments,pods,configmaps -A -o yaml"));
    Files.writeString(folder.resolve("pipelines.yaml"), kubernetes.kubectl("get hpl -A -o yaml"));
  }
}
