package io.hamstring.bench.throughput;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.LogLines;
import io.hamstring.traffic.DomainNames;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes log lines of 100 clients in 10 subnets. Every 20th client queries generated names. */
final class LogLineProducer implements AutoCloseable {

  private static final int CLIENTS = 100;
  private static final int SUBNETS = 10;
  private static final int ONE_IN_THIS_MANY_IS_INFECTED = 20;
  private static final int SECONDS_OF_AN_HOUR = 3_600;

  private final KafkaProducer<byte[], byte[]> producer;

  LogLineProducer(BenchBroker kafka) {
    producer = kafka.producer(5);
  }

  /** Generates lines that depend only on the seed. */
  static List<byte[]> generate(int count, long seed) {
    return generate(0, count, count, seed);
  }

  /** Generates a part of a log that has {@code count} lines in one hour. */
  static List<byte[]> generate(int first, int end, int count, long seed) {
    var random = new Random(seed);
    var names = DomainNames.load();
    var benign = names.sites().values().stream().flatMap(List::stream).toList();
    var generated = names.families().get("tinba").stream().flatMap(List::stream).toList();
    return IntStream.range(first, end)
        .mapToObj(
            i -> {
              int host = random.nextInt(CLIENTS);
              boolean infected = host % ONE_IN_THIS_MANY_IS_INFECTED == 0;
              var list = infected ? generated : benign;
              var name = list.get(random.nextInt(list.size()));
              return LogLines.line(
                      address(host),
                      (int) ((long) i * SECONDS_OF_AN_HOUR / count),
                      "www." + name,
                      infected ? "NXDOMAIN" : "NOERROR")
                  .getBytes(UTF_8);
            })
        .toList();
  }

  static Set<String> infectedClients() {
    return IntStream.iterate(0, host -> host < CLIENTS, host -> host + ONE_IN_THIS_MANY_IS_INFECTED)
        .mapToObj(LogLineProducer::address)
        .collect(Collectors.toSet());
  }

  private static String address(int host) {
    return "10.0." + host / (CLIENTS / SUBNETS) + "." + host;
  }

  /** Writes all lines as fast as possible. */
  void write(String topic, int partitions, List<byte[]> lines) {
    for (int i = 0; i < lines.size(); i++) {
      producer.send(new ProducerRecord<>(topic, i % partitions, null, lines.get(i)));
    }
    producer.flush();
  }

  /** Writes lines at a fixed rate. */
  void write(String topic, int partitions, List<byte[]> lines, int perSecond) {
    long began = System.nanoTime();
    for (int i = 0; i < lines.size(); i++) {
      long ahead = began + i * 1_000_000_000L / perSecond - System.nanoTime();
      if (ahead > 0) {
        LockSupport.parkNanos(ahead);
      }
      producer.send(new ProducerRecord<>(topic, i % partitions, null, lines.get(i)));
    }
    producer.flush();
  }

  /** Copies records to the same partitions of another topic. */
  void copy(List<ConsumerRecord<byte[], byte[]>> records, String topic) {
    for (var record : records) {
      producer.send(
          new ProducerRecord<>(
              topic, record.partition(), null, record.key(), record.value(), record.headers()));
    }
    producer.flush();
  }

  @Override
  public void close() {
    producer.close();
  }
}
