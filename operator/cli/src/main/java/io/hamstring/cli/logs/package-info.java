/** Shows in the terminal what the user's stages print and throw. */
package io.hamstring.cli.logs;
