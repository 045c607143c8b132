/** The {@code hamstring replay} command, which submits a request in {@code spec.replays}. */
package io.hamstring.cli.replay;
