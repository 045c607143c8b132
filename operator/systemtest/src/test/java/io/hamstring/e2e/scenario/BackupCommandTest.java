package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks what the manual's backup keeps. {@link BackupScenarioTest} restores such a backup. */
class BackupCommandTest {

  private static final String RESOURCE =
      """
      {
        "metadata": {"name": "bank", "uid": "1", "annotations": {"owner": "payments"}},
        "spec": {
          "stages": [{"name": "balances"}],
          "replays": [{"stage": "balances", "id": "again", "action": "fromBeginning"}]
        }
      }
      """;

  @Test
  void aBackupHasNoRequestThatCouldRunAgain() throws IOException {
    var command = ManualSection.of("backup.md", "## Back up a pipeline").blocks("sh").get(0);
    var patch = command.substring(command.indexOf("'") + 1, command.lastIndexOf("'"));
    var json = new ObjectMapper();

    var patched = json.readerForUpdating(json.readTree(RESOURCE)).readTree(patch);

    var backup = json.treeToValue(patched, HamstringPipeline.class);
    assertThat(backup.getSpec().replays).isNullOrEmpty();
    assertThat(backup.getSpec().stages).hasSize(1);
    assertThat(backup.getMetadata().getUid()).isNull();
    assertThat(backup.getMetadata().getAnnotations()).containsKey("owner");
  }
}
