package io.hamstring.cli.runtime;

import com.google.common.collect.Iterators;
import io.hamstring.broker.RecordJson;
import io.hamstring.cli.traffic.CheckedLog;
import io.hamstring.cli.traffic.LogFile;
import io.hamstring.cli.view.ShellWord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The checked input files of a run, each with the topic that gets its records. */
final class RunInput {

  private final InputFormat format;
  private final Map<String, List<CheckedFile>> filesByTopic = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * An input file that has been read once without errors.
   *
   * @param keepsOrder whether all records without a key are sent to partition 0, which preserves
   *     their order. True if a {@code custom} or {@code sql} stage reads the file's topic; the
   *     other stage types do not need that order.
   */
  record CheckedFile(InputFile file, CheckedLog content, boolean keepsOrder) {}

  /**
   * Assigns the files to topics.
   *
   * @param topics the topics that the pipeline reads and does not write
   * @throws IOException if the topic of a file is unknown or ambiguous
   */
  RunInput(List<CheckedFile> files, InputFormat format, List<String> topics) throws IOException {
    this.format = format;
    for (var checked : files) {
      var topic = topicOf(checked.file(), topics, files.size());
      filesByTopic.computeIfAbsent(topic, _ -> new ArrayList<>()).add(checked);
      var prefix = files.size() == 1 ? "" : checked.file().path() + ": ";
      checked.content().notes().forEach(note -> notes.add(prefix + note));
      if (format == InputFormat.LINES && beginsWithRecord(checked.file())) {
        notes.add(
            checked.file().path()
                + " appears to contain records with keys and values, but each line will be sent as"
                + " a value without a key; add --input-format records");
      }
    }
    topics.stream()
        .filter(topic -> !files.isEmpty() && !filesByTopic.containsKey(topic))
        .forEach(
            topic ->
                notes.add("no file for %1$s; add one with --input %1$s=FILE".formatted(topic)));
  }

  private static String topicOf(InputFile file, List<String> topics, int files) throws IOException {
    if (topics.isEmpty()) {
      throw new IOException(
          "--input: the pipeline has no external input topic, because every input is written by"
              + " one of its stages");
    }
    var choice = "the pipeline's input topics are " + String.join(", ", topics);
    if (file.topic() == null && files > 1 && topics.size() > 1) {
      throw new IOException(
          "--input %1$s requires a topic, as in --input TOPIC=%1$s; %2$s"
              .formatted(ShellWord.of(file.path()), choice));
    }
    if (file.topic() != null && !topics.contains(file.topic())) {
      throw new IOException(
          "--input specifies the topic '%s', but %s".formatted(file.topic(), choice));
    }
    return file.topic() == null ? topics.getFirst() : file.topic();
  }

  private static boolean beginsWithRecord(InputFile file) throws IOException {
    try (var lines = LogFile.unchangedLines(file.path())) {
      return lines.findFirst().filter(RecordJson::looksLikeRecord).isPresent();
    }
  }

  /** What the user should know about the files. */
  List<String> notes() {
    return notes;
  }

  /** The topics that get records from a file. */
  List<String> topics() {
    return List.copyOf(filesByTopic.keySet());
  }

  /** The number of records in all files; empty without files. */
  Optional<Long> count() {
    return filesByTopic.values().stream().map(RunInput::count).reduce(Long::sum);
  }

  private static long count(List<CheckedFile> files) {
    return files.stream().mapToLong(file -> file.content().lines()).sum();
  }

  /**
   * The records of all files. The records of one topic keep their order. The topics are interleaved
   * in proportion to their record counts, so that they all run out at about the same time. If the
   * run kills a worker midway, every topic therefore still has records to come.
   *
   * @param firstTopics topics that are not interleaved, but come first and in this order
   */
  Stream<ProducerRecord<byte[], byte[]>> records(List<String> firstTopics) throws IOException {
    var opened = new ArrayList<Stream<ProducerRecord<byte[], byte[]>>>();
    var sources = new ArrayList<TopicRecords>();
    var places = new IdentityHashMap<TopicRecords, Integer>();
    for (var topic : filesByTopic.entrySet()) {
      var ofTopic = new ArrayList<Iterator<ProducerRecord<byte[], byte[]>>>();
      for (var checked : topic.getValue()) {
        var records =
            open(checked, topic.getKey())
                .map(record -> checked.keepsOrder() ? inOrder(record) : record);
        opened.add(records);
        ofTopic.add(records.iterator());
      }
      var source = new TopicRecords(Iterators.concat(ofTopic.iterator()), count(topic.getValue()));
      sources.add(source);
      int place = firstTopics.indexOf(topic.getKey());
      places.put(source, place < 0 ? firstTopics.size() : place);
    }
    return Stream.generate(
            () ->
                sources.stream()
                    .filter(source -> source.records.hasNext())
                    .min(
                        Comparator.<TopicRecords, Integer>comparing(places::get)
                            .thenComparingDouble(TopicRecords::shareTaken))
                    .map(TopicRecords::take))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .onClose(() -> opened.forEach(Stream::close));
  }

  private static ProducerRecord<byte[], byte[]> inOrder(ProducerRecord<byte[], byte[]> record) {
    return record.key() != null
        ? record
        : new ProducerRecord<>(
            record.topic(), 0, record.timestamp(), null, record.value(), record.headers());
  }

  /**
   * Passes the first {@code limit} records of each file to {@code check}. If {@code check} rejects
   * a record, throws an exception with the file name and the record number.
   */
  void check(Consumer<ProducerRecord<byte[], byte[]>> check, long limit) throws IOException {
    for (var topic : filesByTopic.entrySet()) {
      for (var checked : topic.getValue()) {
        long number = 1;
        try (var records = open(checked, topic.getKey()).limit(limit)) {
          for (var iterator = records.iterator(); iterator.hasNext(); number++) {
            check.accept(iterator.next());
          }
        } catch (UncheckedIOException refused) {
          throw new IOException(
              "%s, record %d: %s"
                  .formatted(checked.file().path(), number, refused.getCause().getMessage()),
              refused);
        }
      }
    }
  }

  private Stream<ProducerRecord<byte[], byte[]>> open(CheckedFile checked, String topic)
      throws IOException {
    var path = checked.file().path();
    if (format == InputFormat.RECORDS) {
      return LogFile.records(path, topic);
    }
    var lines = checked.content().isDnsLog() ? LogFile.lines(path) : LogFile.unchangedLines(path);
    return lines.map(line -> new ProducerRecord<>(topic, line));
  }

  private static final class TopicRecords {
    private final Iterator<ProducerRecord<byte[], byte[]>> records;
    private final long count;
    private long taken;

    TopicRecords(Iterator<ProducerRecord<byte[], byte[]>> records, long count) {
      this.records = records;
      this.count = count;
    }

    double shareTaken() {
      return (double) taken / count;
    }

    ProducerRecord<byte[], byte[]> take() {
      taken++;
      return records.next();
    }
  }
}
