/** The group consumer, with its handling of corrupt, oversized and slow fetches. */
package io.hamstring.kafka.consumer;
