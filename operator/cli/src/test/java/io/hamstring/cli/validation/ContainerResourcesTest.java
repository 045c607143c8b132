package io.hamstring.cli.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Each case has the template of the pipeline, the template of its stage, and the sidecar. */
class ContainerResourcesTest {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: orders}
      spec:
        kafka: {bootstrapServers: 'kafka:9092'}
        template: {%s}
        stages:
          - name: check
            type: custom
            inputs: {topics: [in]}
            outputs: {topics: [out]}
            template: {%s}
            processor: {container: {image: 'check:1', %s}}
      """;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          "" | "" | resources: {limits: {memory: 512MB}} | :13: warning: spec.stages[0].processor.container.resources.limits.memory: is '512MB'
          "" | "" | resources: {requests: {cpu: -1}, limits: {cpu: 1}} | container.resources.requests.cpu: is '-1'
          "" | "" | resources: {requests: {memory: 1Gi}, limits: {memory: 1G}} | container.resources.requests.memory: is 1Gi, which exceeds the limit of 1G
          "" | resources: {requests: {cpu: 0.6}, limits: {cpu: 500m}} | "" | :12: warning: spec.stages[0].template.resources.requests.cpu: is 0.6
          resources: {requests: {memory: 1Gi}} | resources: {limits: {memory: 512Mi}} | "" | 512Mi in spec.stages[0].template.resources.limits.memory
          containers: [{name: a, image: a, resources: {limits: {memory: 1gi}}}] | "" | "" | :6: warning: spec.template.containers[0].resources.limits.memory
          "" | initContainers: [{name: a, image: a, resources: {requests: {cpu: 2}, limits: {cpu: 1}}}] | "" | initContainers[0].resources.requests.cpu
          """)
  void whatKubernetesRefusesIsNamed(String common, String own, String sidecar, String message) {
    var pipeline = PIPELINE.formatted(common, own, sidecar);

    assertThat(validate(pipeline, "--strict", "-")).isOne();
    assertThat(out.toString(UTF_8)).contains(message).hasLineCount(1);
    assertThat(validate(pipeline, "-")).as("the operator accepts it").isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | resources: {requests: {memory: 2Gi}} | resources: {requests: {cpu: "+.5", memory: 1e9}, limits: {cpu: "1.", memory: 1G}}
          resources: {limits: {cpu: 50m}} | '' | resources: {requests: {memory: 1Gi}, limits: {memory: 1024Mi, example.org/gpu: 1}}
          resources: {requests: {cpu: 2}, limits: {cpu: 1}} | resources: {limits: {cpu: 2}} | resources: {}
          """)
  void defaultsAndReplacedValuesDoNotCount(String common, String own, String sidecar) {
    assertThat(validate(PIPELINE.formatted(common, own, sidecar), "--strict", "-"))
        .as("%s", out)
        .isZero();
  }

  private int validate(String pipeline, String... arguments) {
    var in = new ByteArrayInputStream(pipeline.getBytes(UTF_8));
    return new CommandLine(new ValidateCommand(in, new PrintStream(out, true, UTF_8)))
        .execute(arguments);
  }
}
