/**
 * Turns what each poll finds into the conditions of a pipeline. A problem of a stage lives like
 * this:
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
 * <p>Each poll passes three steps:
 *
 * <ol>
 *   <li>The rule of the symptom says what the evidence shows now. If it cannot tell yet, it answers
 *       with {@code keepsEarlier}. With {@code endedReasons}, such an answer or an unknown one
 *       still disproves single reasons.
 *   <li>{@code ProblemEnds} keeps an active problem that its rule no longer finds, until its
 *       waiting records have passed or the {@code EndEvidence} of its reason is there.
 *   <li>{@link ReportedCondition} reports a new status when it has lasted for its {@link
 *       DebounceTimes}. Missing evidence never ends a problem.
 * </ol>
 *
 * <p>{@link PipelineConditions} then reports the worst stage for each type. Active problems are
 * stored in the status, and a new operator continues with them as {@code restored}.
 */
package io.hamstring.operator.condition;
