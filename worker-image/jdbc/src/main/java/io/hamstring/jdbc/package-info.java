/**
 * Exactly-once writes to a SQL database. Start with {@link io.hamstring.jdbc.JdbcSink}. The
 * subpackages are internal.
 */
package io.hamstring.jdbc;
