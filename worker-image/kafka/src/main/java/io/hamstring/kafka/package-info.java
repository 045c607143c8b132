/**
 * The Java library: exactly-once processing in any application. Start with {@link
 * io.hamstring.kafka.ExactlyOnceProcessor}. The subpackages are internal.
 */
package io.hamstring.kafka;
