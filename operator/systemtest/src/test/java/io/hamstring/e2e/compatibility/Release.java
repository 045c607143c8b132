package io.hamstring.e2e.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.SpecResolver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A released commit, whose files are checked in so that tests need neither Git nor a registry. */
public enum Release {
  FIRST("46792ab"),
  SECOND("cd58f0ac"),
  THIRD("b779c243"),
  FOURTH("755dffd0"),
  FIFTH("3aeccc53"),
  SIXTH("e1d08bc8"),
  SEVENTH("72e81e18"),
  EIGHTH("5ad05b9d"),
  NINTH("fb91b753"),
  TENTH("ec9e55dd"),
  ELEVENTH("34c5e337"),
  TWELFTH("3d4662199"),
  THIRTEENTH("d19733a3b");

  /** The release whose chart and names must keep working. Earlier ones matter for stored data. */
  public static final Release LAST = THIRTEENTH;

  private final Path folder;

  Release(String commit) {
    folder = Path.of("src/test/resources/released", commit);
  }

  public String text(String file) {
    try {
      return Files.readString(folder.resolve(file));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  public JsonNode tree(String file) {
    try {
      return new YAMLMapper().readTree(text(file));
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }

  public List<Sample> samples() {
    return tree("resolved.yaml")
        .propertyStream()
        .map(
            sample ->
                new Sample(
                    this,
                    sample.getKey(),
                    sample.getValue().valueStream().map(JsonNode::asText).toList()))
        .toList();
  }

  /** A sample pipeline, with the stages, groups and topics that its release resolved for it. */
  public record Sample(Release release, String file, List<String> resolved) {

    /** The sample as it was written, in the given namespace. */
    public HamstringPipeline in(String namespace) {
      var pipeline =
          new KubernetesSerialization()
              .unmarshal(release.text("samples/" + file), HamstringPipeline.class);
      pipeline.getMetadata().setNamespace(namespace);
      return pipeline;
    }

    public void assertResolvesAsReleased(HamstringPipeline stored) {
      var resolution =
          SpecResolver.resolve(
              stored.getSpec().toJson(),
              new PipelineIdentity("security", stored.getMetadata().getName(), ""));
      assertThat(resolution.problems()).as("%s", this).isEmpty();
      var pipeline = resolution.pipeline().orElseThrow();
      var lines = new ArrayList<String>();
      for (var stage : pipeline.stages()) {
        lines.add(
            "stage %s of type %s in group %s reads %s and writes %s"
                .formatted(
                    stage.name(),
                    stage.type().id(),
                    stage.group(),
                    stage.inputTopics(),
                    stage.outputTopics()));
      }
      for (var topic : pipeline.topics()) {
        lines.add(
            "topic %s with %d partitions and %d replicas"
                .formatted(topic.name(), topic.partitions(), topic.replicationFactor()));
      }
      assertThat(lines).as("%s", this).containsExactlyElementsOf(resolved);
    }

    @Override
    public String toString() {
      return release + " " + file;
    }
  }
}
