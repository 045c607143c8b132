/** The statements and error codes that differ between PostgreSQL, MySQL and MariaDB. */
package io.hamstring.jdbc.dialect;
