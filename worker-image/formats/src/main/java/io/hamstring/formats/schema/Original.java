package io.hamstring.formats.schema;

/** The union branches that an input used, which its JSON does not show. Not thread-safe. */
public interface Original {

  /** For an input whose union branches are unknown. */
  Original NONE = new Original() {};
}
