package io.hamstring.operator.stage.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.ContentHash;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.TestSpecs;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An upgrade of the operator, for a stage whose pods have the termination message policy File. */
class PodTemplatesTest {

  private final PodTemplateSpec stored = storedByEarlierRelease();

  @Test
  void workersWithAPinnedImageAreNotRestarted() {
    assertThat(wanted("pinned:1", stored)).isEqualTo(stored);
  }

  @Test
  void nextVersionReportsTheLogOfAFailedStart() {
    var next = wanted("pinned:2", stored);

    assertThat(workerOf(next).getTerminationMessagePolicy()).isEqualTo("FallbackToLogsOnError");
    assertThat(wanted("pinned:2", next)).isEqualTo(next);
  }

  @Test
  void revertedEditIsStillTheStoredVersion() {
    var reverted = wanted("pinned:1", wanted("pinned:2", stored));

    assertThat(PodTemplates.versionOf(reverted)).isEqualTo(PodTemplates.versionOf(stored));
    assertThat(PodTemplates.differOnlyInConfig(stored, reverted)).isTrue();
  }

  private static PodTemplateSpec wanted(String image, PodTemplateSpec live) {
    return PodTemplates.withVersion(desired(image), Optional.of(live), Optional.empty());
  }

  private static PodTemplateSpec storedByEarlierRelease() {
    var template = desired("pinned:1");
    workerOf(template).setTerminationMessagePolicy("File");
    var version = ContentHash.of(PodTemplates.toTree(template));
    template.getMetadata().getAnnotations().put(ReservedPodNames.TEMPLATE_HASH, version);
    return template;
  }

  private static Container workerOf(PodTemplateSpec template) {
    return template.getSpec().getContainers().getFirst();
  }

  private static PodTemplateSpec desired(String image) {
    var pipeline = TestSpecs.resolve(TestSpecs.GOOD).pipeline().orElseThrow();
    return DesiredResources.of(pipeline, WorkerImage.of(image), Optional.empty()).stream()
        .filter(Deployment.class::isInstance)
        .map(object -> ((Deployment) object).getSpec().getTemplate())
        .findFirst()
        .orElseThrow();
  }
}
