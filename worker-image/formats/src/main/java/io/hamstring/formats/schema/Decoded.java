package io.hamstring.formats.schema;

/**
 * A decoded key or value, as passed to the stage.
 *
 * @param typeName null if the type has no name
 */
public record Decoded(byte[] content, String typeName) {}
