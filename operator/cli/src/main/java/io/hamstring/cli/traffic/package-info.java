/**
 * Supplies the input of a local run from log files or generated DNS traffic, and diagnoses
 * unreadable logs. Start with {@code LogFile}.
 */
package io.hamstring.cli.traffic;
