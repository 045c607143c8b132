/**
 * Rules that detect a stage's problems in its telemetry and describe the cause and remedy. Start
 * with {@code SymptomEvaluator}, which maps each {@code SymptomType} to its rule.
 */
package io.hamstring.operator.symptom;
