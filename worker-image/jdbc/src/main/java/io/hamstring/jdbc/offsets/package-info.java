/** The sink's own tables, which store offsets and rejected records. */
package io.hamstring.jdbc.offsets;
