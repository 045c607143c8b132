/**
 * Groups processed batches into Kafka transactions, writes them on the producer thread and handles
 * the outcome. Start with {@code Committer}, and then {@code TransactionBuilder}.
 */
package io.hamstring.recovery.commit;
