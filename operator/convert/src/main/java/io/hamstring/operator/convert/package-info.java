/**
 * Converts HAMSTRING's {@code config.yaml} into a HamstringPipeline. Start with {@code
 * HamstringConfigConverter}.
 */
package io.hamstring.operator.convert;
