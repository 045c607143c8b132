/** The built-in {@code sql} stage: its settings, connection pool and statement. */
package io.hamstring.jdbc.stage;
