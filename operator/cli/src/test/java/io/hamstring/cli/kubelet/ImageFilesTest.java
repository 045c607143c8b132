package io.hamstring.cli.kubelet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.cli.validation.PipelineChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, ~ is the pipeline's folder. */
class ImageFilesTest {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: p, namespace: default}
      spec:
        kafka: {bootstrapServers: "kafka:9092"}
        stages:
          - {name: alerts, type: alerter, inputs: {topics: [in]}}
          - name: clean
            type: custom
            inputs: {topics: [in]}
            processor: {container: {image: i, command: [py, /app/clean/main.py]}}
      """;

  private static LocalApiServer api;
  private static KubernetesClient client;

  @TempDir private Path folder;
  @TempDir private Path pods;

  @BeforeAll
  static void createPipeline() throws IOException {
    api = LocalApiServer.start();
    try (var crd = PipelineChecker.openCrd()) {
      api.createCrd(crd);
    }
    client = api.client();
    client.resource(PIPELINE).create();
  }

  @AfterAll
  static void stop() {
    client.close();
    api.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          clean/main.py mask/main.py     | command: [py, /app/mask/main.py]              | py ~/mask/main.py
          clean/main.py mask/main.py     | command: [py, mask/main.py]                   | py ~/mask/main.py
          clean/main.py mask/main.py     | command: [py, main.py], workingDir: /app/mask | py ~/mask/main.py
          x/clean/main.py x/mask/main.py | command: [py, /srv/mask/main.py]              | py ~/x/mask/main.py
          x/clean/main.py                | command: [py, /app/clean/main.py]             | py ~/x/clean/main.py
          node_modules/a/i.js src/i.js   | command: [node, /app/src/i.js]                | node ~/src/i.js
          node_modules/a/i.js src/i.js   | command: [node, /app/i.js]                    | node ~/src/i.js
          .venv/d.py sidecar/d.py        | command: [py, /app/d.py]                      | py ~/sidecar/d.py
          env/pyvenv.cfg env/d.py x/d.py | command: [py, /app/d.py]                      | py ~/x/d.py
          sidecar/d.py                   | command: [python3.11, ./d.py, a.b]            | python3.11 ~/sidecar/d.py a.b
          sidecar/d.py                   | command: [py], args: [d.py, d.py]             | py ~/sidecar/d.py d.py
          d.py                           | command: [py, d.py], workingDir: /usr/src/app | py ~/d.py
          a/b/c/run m                    | command: [/app/a/b/c/run], args: [-m=/app/m]  | ~/a/b/c/run -m=~/m
          le                             | command: [py, /apple, /app/none, /app/..]     | py /apple /app/none /app/..
          """)
  void aFileOfTheImageIsReplacedByItsCopy(String files, String fields, String expected)
      throws IOException {
    create(files);

    assertThat(String.join(" ", container(fields).command(Map.of())))
        .isEqualTo(expected.replace("~", folder.toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          d.py              | /app/other.py     | /app/other.py from the image; copy the file next to the pipeline file
          node_modules/i.js | /app/i.js         | /app/i.js from the image; copy the file next to the pipeline file
          a/d.py b/d.py     | /app/d.py         | /app/d.py matches both ~/a/d.py and ~/b/d.py
          clean/main.py     | /app/mask/main.py | /app/mask/main.py and /app/clean/main.py both map to ~/clean/main.py
          main.py           | /app/mask/main.py | both map to ~/main.py
          """)
  void noFileIsGuessed(String files, String path, String message) throws IOException {
    create(files);

    assertThatThrownBy(() -> container("command: [py, " + path + "]").command(Map.of()))
        .hasMessageContaining(message.replace("~", folder.toString()));
  }

  @Test
  void aMountWins() throws IOException {
    create("x/d.py");
    var mounted = "workingDir: /app/x, volumeMounts: [{name: v, mountPath: /app/x}], ";
    var volume = pods.resolve("pods/u/volumes/v");

    assertThat(container(mounted + "command: [python3.11, /app/x/d.py, d.py]").command(Map.of()))
        .containsExactly("python3.11", volume + "/d.py", "d.py");
    assertThat(outputOf(mounted + "command: [pwd]")).isEqualTo(volume.toRealPath() + "\n");
  }

  @Test
  void aProcessFindsItsDataByItsWorkingDirectoryAndByAVariable() throws IOException {
    create("mask/rules model");

    assertThat(
            outputOf(
                "workingDir: /app/mask, env: [{name: M, value: /app/model}],"
                    + " command: [sh, -c, 'cat rules \"$M\"']"))
        .isEqualTo("mask/rules\nmodel\n");
  }

  private String outputOf(String fields) throws IOException {
    var container = container(fields);
    container.update(Instant.now());
    await().until(() -> container.process().isEmpty());
    return Files.readString(container.log(false));
  }

  private void create(String files) throws IOException {
    for (var name : files.split(" ", -1)) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), name + "\n");
    }
  }

  private ContainerRuntime container(String fields) {
    var yaml =
        """
        metadata: {name: p, namespace: default, uid: u}
        spec: {volumes: [{name: v, emptyDir: {}}], containers: [{name: processor, %s}]}
        """;
    var pod = Serialization.unmarshal(yaml.formatted(fields), Pod.class);
    var settings = KubeletSettings.of(pods, List.of()).withImageFiles(folder);
    return new PodRuntime(pod, "127.0.0.9", client, settings, null, () -> {}).containers.get(0);
  }
}
