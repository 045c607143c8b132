/**
 * Verifies that each stage of a local run processed every input record exactly once. Start with
 * {@code Audit}.
 */
package io.hamstring.cli.audit;
