/**
 * The exactly-once consume-transform-produce loop, whose thread owns the consumer and all mutable
 * state. Start with {@code ProcessingLoop}, and then {@code LoopParts} for the wiring.
 */
package io.hamstring.recovery.loop;
