package io.hamstring.operator.status;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Looks up conditions by type. A missing condition has an empty reason and message.
 *
 * @param status may be null
 */
public record StatusConditions(HamstringPipelineStatus status) {

  public boolean isTrue(String type) {
    return find(type).filter(condition -> "True".equals(condition.status)).isPresent();
  }

  public String reason(String type) {
    return find(type).map(condition -> condition.reason).orElse("");
  }

  public String message(String type) {
    return find(type).map(condition -> condition.message).orElse("");
  }

  private Optional<PipelineCondition> find(String type) {
    return Stream.ofNullable(status == null ? null : status.conditions)
        .flatMap(List::stream)
        .filter(condition -> type.equals(condition.type))
        .findFirst();
  }
}
