package io.hamstring.cli.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.SpecResolver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The specs in {@code managed-kafka.md} pass {@code hamstring validate --strict}. */
class ManagedKafkaPageTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  @TempDir private Path folder;

  @Test
  void eachSpecIsValidWithAndWithoutTheValuesOfThePage() throws IOException {
    var values = Files.writeString(folder.resolve("values.yaml"), blocksWith("awsMskIam").get(0));
    var specs = blocksWith("kind: HamstringPipeline");

    assertThat(specs).hasSize(4);
    for (var spec : specs) {
      assertThat(validate(spec, "--strict", "-")).as("%s", out).isZero();
      assertThat(validate(spec, "--strict", "--values=" + values, "-")).as("%s", out).isZero();
    }
  }

  @Test
  void iamNeedsAnEntryInTheValues() throws IOException {
    var values = Files.writeString(folder.resolve("values.yaml"), "replicaCount: 1");

    assertThat(validate(mskSpec(), "--values=" + values, "-")).isOne();
    assertThat(out.toString(UTF_8)).contains("kafka.awsMskIam");
  }

  @Test
  void iamNeedsTls() throws IOException {
    assertThat(validate(mskSpec().replace("tls: {}", ""), "-")).isOne();
    assertThat(out.toString(UTF_8)).contains("spec.kafka.authentication", "set spec.kafka.tls");
  }

  @Test
  void thePolicyNamesTheTopicsAndGroupsOfItsSpec() throws IOException {
    var resource = new KubernetesSerialization().unmarshal(mskSpec(), HamstringPipeline.class);
    var pipeline = SpecResolver.resolve(resource).pipeline().orElseThrow();
    var allowed =
        new ObjectMapper()
            .readTree(blocksWith("Statement").get(0)).findValues("Resource").stream()
                .flatMap(JsonNode::valueStream)
                .map(arn -> arn.asText().replaceFirst(".*:", "").replace("*", ".*"))
                .collect(Collectors.joining("|"));

    assertThat(pipeline.topics())
        .isNotEmpty()
        .allMatch(topic -> ("topic/events/id/" + topic.name()).matches(allowed));
    assertThat("topic/events/id/" + resource.getSpec().kafka.topics.prefix + "pipeline-a")
        .matches(allowed);
    assertThat("topic/events/id/pipeline-of_another_team").doesNotMatch(allowed);
    assertThat(pipeline.stages())
        .allMatch(stage -> ("group/events/id/" + stage.group()).matches(allowed));
  }

  private int validate(String spec, String... arguments) {
    var in = new ByteArrayInputStream(spec.getBytes(UTF_8));
    return new CommandLine(new ValidateCommand(in, new PrintStream(out, true, UTF_8)))
        .execute(arguments);
  }

  private static String mskSpec() throws IOException {
    return blocksWith("type: aws-msk-iam").get(0);
  }

  private static List<String> blocksWith(String text) throws IOException {
    return Pattern.compile("(?s)```\\w+\n(.*?)```")
        .matcher(Files.readString(Path.of("../docs/managed-kafka.md")))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(text))
        .toList();
  }
}
