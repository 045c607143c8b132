/** Presents a local run in the terminal and as an HTML page. Start with {@code ProgressDisplay}. */
package io.hamstring.cli.view;
