/** The built-in {@code repartition} and {@code sort} stages. */
package io.hamstring.time;
