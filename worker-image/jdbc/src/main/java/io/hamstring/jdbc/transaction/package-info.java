/** Database transactions, through plain JDBC or a framework. */
package io.hamstring.jdbc.transaction;
