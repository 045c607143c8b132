/**
 * The format of the metadata that workers and the operator commit with an offset. Start with {@code
 * MetadataKey}, which lists every key and the changes it survives. {@code MetadataFields} is the
 * only parser and writer, and the public classes are typed views of it.
 */
package io.hamstring.contract.offsets;
