package io.hamstring.operator.resources;

/** The pipeline no longer exists or is being deleted, so no resources are created for it. */
public final class PipelineGoneException extends RuntimeException {

  private static final long serialVersionUID = 1L;
}
