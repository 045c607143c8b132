/**
 * The {@code hamstring status} command, which summarizes a pipeline's health. Start with {@code
 * StatusCommand}, and then {@code StatusScreen}.
 */
package io.hamstring.cli.status;
