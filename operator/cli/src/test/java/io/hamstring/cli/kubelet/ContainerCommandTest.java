package io.hamstring.cli.kubelet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hamstring.cli.runtime.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerCommandTest {

  @TempDir private Path folder;

  @Test
  void onlyAWorkerNeedsNoCommand() throws IOException {
    assertThat(command("{name: worker, image: any, args: [a]}")).containsExactly("java", "a");
    assertThatThrownBy(() -> command("{name: processor, image: odd-names}"))
        .hasMessageContaining("odd-names is not pulled here; set the container's command");
  }

  @Test
  void theHeapOfAWorkerFollowsItsLimit() throws IOException {
    assertThat(heapMebibytes("2Gi", Map.of())).isEqualTo(1352);
    assertThat(heapMebibytes("384Mi", Map.of())).isEqualTo(254);
    assertThat(heapMebibytes("2Gi", Map.of("JDK_JAVA_OPTIONS", "-Xmx100m"))).isEqualTo(100);
    assertThat(heapMebibytes("2Gi", Map.of("JDK_JAVA_OPTIONS", "-XX:MaxRAMPercentage=50")))
        .isEqualTo(1024);
  }

  private long heapMebibytes(String limit, Map<String, String> variables) throws IOException {
    var worker = "{name: worker, resources: {limits: {memory: %s}}}".formatted(limit);
    var command = command(worker, LocalCluster.workerCommand(List.of()), variables);
    command.addAll(command.indexOf("-cp"), List.of("-XX:+PrintFlagsFinal", "-version"));
    var java = new ProcessBuilder(command).redirectErrorStream(true);
    java.environment().clear();
    java.environment().putAll(variables);
    try (var flags = new Scanner(java.start().inputReader())) {
      flags.findWithinHorizon(" MaxHeapSize += ", 0);
      return flags.nextLong() >> 20;
    }
  }

  private List<String> command(String container) throws IOException {
    return command(container, List.of("java"), Map.of());
  }

  private List<String> command(String container, List<String> worker, Map<String, String> variables)
      throws IOException {
    var pod =
        Serialization.unmarshal(
            "metadata: {name: p, namespace: n, uid: u}\nspec: {containers: [" + container + "]}",
            Pod.class);
    var settings = KubeletSettings.of(folder, worker).withImageFiles(folder);
    return new PodRuntime(pod, "127.0.0.9", null, settings, null, () -> {})
        .containers
        .get(0)
        .command(variables);
  }
}
