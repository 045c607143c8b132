package io.hamstring.bench.candidate;

import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelConsumerOptions.CommitMode;
import io.confluent.parallelconsumer.ParallelConsumerOptions.ProcessingOrder;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.BytesDeserializer;
import org.apache.kafka.common.serialization.BytesSerializer;
import org.apache.kafka.common.utils.Bytes;

/**
 * Confluent's parallel-consumer in its transactional mode, ordered by key.
 *
 * @param records how many records it processes at the same time
 */
public record ParallelConsumerCandidate(
    String name,
    UnaryOperator<byte[]> function,
    int records,
    Duration commitInterval,
    ClientSettings clients)
    implements Candidate {

  /**
   * Returns true: parallel-consumer can commit the outputs of records beyond the committed offset,
   * and tracks those records in the offset metadata.
   */
  @Override
  public boolean commitsLaterOutputs() {
    return true;
  }

  @Override
  public RunningTask start(CopyTask task) {
    // Keys are Bytes rather than arrays, because parallel-consumer compares them with equals.
    var options =
        ParallelConsumerOptions.<Bytes, byte[]>builder()
            .consumer(
                new KafkaConsumer<>(
                    clients.consumerOf(task), new BytesDeserializer(), new ByteArrayDeserializer()))
            .producer(
                new KafkaProducer<>(
                    clients.producerOf(task, true),
                    new BytesSerializer(),
                    new ByteArraySerializer()))
            .ordering(ProcessingOrder.KEY)
            .maxConcurrency(records)
            .commitMode(CommitMode.PERIODIC_TRANSACTIONAL_PRODUCER)
            .commitInterval(commitInterval)
            // Keep starting new records while a commit waits for the running ones. By default,
            // processing pauses.
            .allowEagerProcessingDuringTransactionCommit(true)
            .build();
    var processor = ParallelStreamProcessor.createEosStreamProcessor(options);
    processor.subscribe(List.of(task.inputTopic()));
    processor.pollAndProduce(
        record ->
            new ProducerRecord<>(task.outputTopic(), record.key(), function.apply(record.value())));
    return processor::closeDontDrainFirst;
  }
}
