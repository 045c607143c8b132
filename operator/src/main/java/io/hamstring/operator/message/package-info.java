/** Helpers for the text that people read in conditions and Events. */
package io.hamstring.operator.message;
