package io.hamstring.formats.schema;

/**
 * What a codec knows about an input beyond its JSON: the branches of its unions. Not thread-safe.
 */
public interface Original {

  /** For an input whose union branches are unknown. */
  Original NONE = new Original() {};
}
