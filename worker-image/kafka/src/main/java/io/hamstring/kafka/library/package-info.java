/** Runs the recovery core inside an application, on behalf of {@code ExactlyOnceProcessor}. */
package io.hamstring.kafka.library;
