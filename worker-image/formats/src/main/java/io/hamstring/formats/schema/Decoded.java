package io.hamstring.formats.schema;

/**
 * What a stage gets for a key or a value.
 *
 * @param typeName null if its type has no name
 */
public record Decoded(byte[] content, String typeName) {}
