/**
 * The model of what the operator observes about Kafka and the workers, through which features
 * exchange data. Start with {@code StageObservation}, the result of one poll, and then {@code
 * ObservationWindow}, a stage's recent history.
 */
package io.hamstring.operator.telemetry;
