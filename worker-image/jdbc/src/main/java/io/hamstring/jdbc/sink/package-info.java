/** Writes the records of a partition together with its offset. */
package io.hamstring.jdbc.sink;
