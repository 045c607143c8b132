package io.hamstring.worker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.settings.Feeder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the feeders from the mounted rollout ConfigMap. */
class FeedersFileTest {

  @TempDir private Path folder;

  private Optional<List<Feeder>> feeders() {
    return new PodEnvironment(Map.of(WorkerPodConstants.ROLLOUT_DIR, folder.toString())).feeders();
  }

  private void mount(String entry, String text) throws IOException {
    Files.writeString(folder.resolve(entry), text);
  }

  @Test
  void theEntryListsTheFeedersOrNone() throws IOException {
    var listed = List.of(new Feeder("feed", "group", List.of("changes"), "merchants"));
    mount(Feeder.ENTRY, Feeder.format(listed));
    assertThat(feeders()).contains(listed);

    mount(Feeder.ENTRY, "");
    assertThat(feeders()).contains(List.of());
  }

  @Test
  void feedersAreUnknownWithoutTheConfigMapOrItsEntry() throws IOException {
    assertThat(feeders()).isEmpty();

    mount(RolloutState.ACCEPTED, "v1");
    assertThat(feeders()).isEmpty();
  }

  @Test
  void feedersAreUnknownIfTheEntryIsUnreadable() throws IOException {
    mount(RolloutState.ACCEPTED, "v1");
    Files.createDirectory(folder.resolve(Feeder.ENTRY));

    assertThat(feeders()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"feed Zw== in", "feed g! in table", "feed Zw== in table\nparse"})
  void feedersAreUnknownIfALineIsMalformed(String entry) throws IOException {
    mount(Feeder.ENTRY, entry);

    assertThat(feeders()).isEmpty();
  }

  @Test
  void thereAreNoneWithoutAnOperator() {
    assertThat(new PodEnvironment(Map.of()).feeders()).contains(List.of());
  }
}
