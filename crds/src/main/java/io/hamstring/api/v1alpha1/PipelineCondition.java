package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** One aspect of the state of a pipeline; the same fields as {@code metav1.Condition}. */
public class PipelineCondition extends ApiObject {

  @JsonPropertyDescription("Condition type, such as Ready.")
  @Required
  public String type;

  @JsonPropertyDescription("True, False or Unknown.")
  @Required
  public String status;

  @JsonPropertyDescription("Machine-readable reason for the status, in CamelCase.")
  @Required
  public String reason;

  @JsonPropertyDescription(
      "Human-readable details, including the cause and the recommended action.")
  @Required
  public String message;

  @JsonPropertyDescription("When the status last changed, in RFC 3339 format.")
  @Required
  public String lastTransitionTime;

  @JsonPropertyDescription("Generation of the spec that the condition describes.")
  public Long observedGeneration;
}
