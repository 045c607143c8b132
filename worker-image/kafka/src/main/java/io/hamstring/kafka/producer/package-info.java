/** The transactional producer, and the completion of transactions that it leaves open. */
package io.hamstring.kafka.producer;
