package io.hamstring.cli.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SpecResolver;
import java.io.IOException;
import picocli.CommandLine.Parameters;

/** The arguments that name a stage. */
public final class StageArguments {

  @Parameters(index = "0", paramLabel = "PIPELINE", description = "Pipeline name.")
  private String pipeline;

  @Parameters(index = "1", paramLabel = "STAGE", description = "Stage name.")
  private String stage;

  public String name() {
    return stage;
  }

  /** Reads the stage's pipeline. */
  public HamstringPipeline pipelineIn(ClusterOptions cluster, KubernetesClient client)
      throws IOException {
    if (pipeline.isEmpty()) {
      throw new IOException("PIPELINE is empty; run 'hamstring status' to list the pipelines");
    }
    return cluster.pipelines(client, pipeline).getFirst();
  }

  /** The settings of the stage's workers, ignoring any spec edit that the operator has rejected. */
  public WorkerSettings settingsIn(HamstringPipeline resource) throws IOException {
    var resolution =
        SpecResolver.resolveApplied(AppliedSpec.withEffectiveSpec(resource).orElse(resource));
    if (resolution.pipeline().isEmpty()) {
      throw new IOException("the pipeline is invalid: " + String.join(". ", resolution.problems()));
    }
    var stages = resolution.pipeline().get().stages();
    var names = stages.stream().map(PipelineStage::name).toList();
    if (!names.contains(stage)) {
      throw new IOException(
          "pipeline %s has no stage '%s'; use one of %s"
              .formatted(pipeline, stage, String.join(", ", names)));
    }
    return stages.get(names.indexOf(stage)).settings();
  }
}
