/**
 * The stage lifecycle as a pure function: which version runs, with how many workers, and when it is
 * rolled back. Start with {@code StagePlanner}.
 */
package io.hamstring.operator.stage;
