/**
 * Turns what each poll finds into the conditions of a pipeline. A stage's problem has this life
 * cycle:
 *
 * <pre>
 *           a rule finds it             for raiseAfter
 *   False -------------------&gt; pending ----------------&gt; True &lt;-------------+
 *    ^ |                                                  |                 |
 *    | | no evidence for unknownAfter     evidence of its |      found again,
 *    | v                                              end v    or no evidence
 *   Unknown               False &lt;----------------------- ending ------------+
 *                                     for clearAfter
 * </pre>
 *
 * <p>Each poll goes through three steps:
 *
 * <ol>
 *   <li>The symptom's rule evaluates the current evidence. If it cannot decide yet, it returns
 *       {@code keepsEarlier}. An undecided or unknown result can still rule out individual reasons
 *       with {@code endedReasons}.
 *   <li>{@code ProblemEnds} keeps an active problem that its rule no longer finds, until the stage
 *       has moved past the blocking records or the {@code EndEvidence} for its reason is observed.
 *   <li>{@link ReportedCondition} reports a new status when it has lasted for its {@link
 *       DebounceTimes}. Missing evidence never ends a problem.
 * </ol>
 *
 * <p>{@link PipelineConditions} then reports the worst stage for each type. Active problems are
 * stored in the status, and a new operator process resumes them as {@code restored}.
 */
package io.hamstring.operator.condition;
