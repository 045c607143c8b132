/**
 * The {@code hamstring} command. Start with {@code HamstringMain}, which dispatches to the
 * subcommands.
 */
package io.hamstring.cli;
