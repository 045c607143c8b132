package io.hamstring.e2e.clustertest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code cluster-test.sh} refuses. {@code .ci/cluster} runs its tests on a real cluster. */
class ClusterTestScriptTest {

  /** Contains kubectl and Helm 4, which {@code .ci/tools} installs. */
  private static final Path PROGRAMS = Path.of("../../target/tools/bin").toAbsolutePath();

  @TempDir private Path folder;

  @Test
  @Tag("slow")
  void invalidArgumentsAndAnUnreachableClusterAreReported() throws Exception {
    assumeTrue(Files.isDirectory(PROGRAMS), PROGRAMS + " is missing; .ci/tools installs it");

    assertThat(refusal("--skip", "breakfast")).contains("no step 'breakfast'");
    assertThat(refusal()).contains("the cluster does not answer");
  }

  @Test
  void unusableLogFilesAndReleasesAreReported() throws Exception {
    assertThat(refusal("--input", "absent.log")).contains("absent.log is not a readable file");
    assertThat(refusal("--input", "pom.xml", "--skip", "dns-pipeline"))
        .contains("needs the step dns-pipeline");
    assertThat(refusal("--upgrade-from", ".")).contains("name the root folder of a release");
    assertThat(refusal("--upgrade-from", "../..")).contains("no image would change");
  }

  private String refusal(String... options) throws Exception {
    var command = new ArrayList<>(List.of("../../samples/cluster-test.sh"));
    command.addAll(List.of(options));
    var output = folder.resolve("output");
    var builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    var emptyKubeconfig = Files.writeString(folder.resolve("kubeconfig"), "");
    builder.environment().put("KUBECONFIG", emptyKubeconfig.toString());
    builder.environment().merge("PATH", "", (path, none) -> PROGRAMS + File.pathSeparator + path);
    assertThat(builder.start().waitFor()).isEqualTo(2);
    return Files.readString(output);
  }
}
