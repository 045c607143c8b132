package io.hamstring.operator.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.resources.ResourceApplier.ApplyRun;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplyRunTest {

  private static final ConfigMap OBJECT =
      new ConfigMapBuilder().withNewMetadata().withName("a").endMetadata().build();

  private static ApplyResult refused(int code, String message) {
    var applyRun = new ApplyRun(() -> true, () -> true);
    applyRun.attempt(
        "apply",
        OBJECT,
        () -> {
          throw new KubernetesClientException(
              new StatusBuilder().withCode(code).withMessage(message).build());
        });
    assertThat(applyRun.result().isSuccess()).isFalse();
    return applyRun.result();
  }

  @ParameterizedTest
  @CsvSource({
    "400, no, no",
    "404, no, no",
    "403, 'exceeded quota: team, used: 9', 'exceeded quota: team, used: 9; increase the"
        + " quota'",
    "422, field is immutable, 'field is immutable; delete the resource, and the operator will"
        + " recreate it'",
    "500, failed to create typed patch object, failed to create typed patch object"
  })
  void writeThatCannotSucceedIsRejected(int code, String message, String reported) {
    assertThat(refused(code, message).rejected())
        .containsExactly("cannot apply ConfigMap/a: " + reported);
  }

  @ParameterizedTest
  @CsvSource({"409", "429", "500", "503"})
  void writeThatMaySucceedSoonIsATransientFailure(int code) {
    assertThat(refused(code, "no").rejected()).isEmpty();
    assertThat(refused(code, "no").transientFailures())
        .containsExactly("cannot apply ConfigMap/a: no");
  }

  @Test
  void ownerIsCheckedBeforeTheFirstWriteOnly() {
    var done = new ArrayList<String>();
    var applyRun =
        new ApplyRun(
            () -> {
              done.add("alive?");
              return false;
            },
            () -> true);
    applyRun.attempt("apply", OBJECT, () -> {});
    assertThat(done).isEmpty();

    assertThatThrownBy(
            () ->
                applyRun.attempt(
                    "apply",
                    OBJECT,
                    () -> {
                      applyRun.requireOwner();
                      done.add("written");
                    }))
        .isInstanceOf(PipelineGoneException.class);
    assertThat(done).isEqualTo(List.of("alive?"));
  }

  @Test
  void nothingIsWrittenOnceTheCachesAreStopped() {
    var hasCaches = new AtomicBoolean(true);
    var applyRun = new ApplyRun(() -> true, hasCaches::get);
    assertThat(applyRun.attempt("apply", OBJECT, applyRun::requireOwner)).isTrue();

    hasCaches.set(false);

    assertThat(applyRun.attempt("apply", OBJECT, applyRun::requireOwner)).isFalse();
    assertThat(applyRun.result().transientFailures())
        .containsExactly("cannot apply ConfigMap/a: the operator is stopping");
  }
}
