package io.hamstring.cli.kubelet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
  void aFileOfTheImageIsReplacedByItsCopy() throws IOException {
    var script = Files.createDirectories(folder.resolve("sidecar")).resolve("detector.py");
    Files.writeString(script, "");

    assertThat(command("{name: processor, command: [python3, /app/detector.py]}"))
        .containsExactly("python3", script.toString());
    assertThat(command("{name: processor, command: [python3.11, ./detector.py, a.b]}"))
        .containsExactly("python3.11", script.toString(), "a.b");
    assertThat(command("{name: processor, command: [python3], args: [detector.py, detector.py]}"))
        .containsExactly("python3", script.toString(), "detector.py");
    assertThatThrownBy(() -> command("{name: processor, command: [python3, /app/other.py]}"))
        .hasMessageContaining("/app/other.py of its image; put a copy beside the pipeline file");
  }

  private List<String> command(String container) throws IOException {
    var pod =
        Serialization.unmarshal(
            "metadata: {name: p, namespace: n, uid: u}\nspec: {containers: [" + container + "]}",
            Pod.class);
    var settings = KubeletSettings.of(folder, List.of("java")).withImageFiles(folder);
    return new PodRuntime(pod, "127.0.0.9", null, settings, null, () -> {})
        .containers
        .get(0)
        .command(Map.of());
  }
}
