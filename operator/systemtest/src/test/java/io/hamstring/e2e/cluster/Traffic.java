package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.RecordCounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The numbered records of one pipeline, of which it gets ten a second.
 *
 * @param history the counts of each second; the pod with the traffic keeps adding to it
 */
record Traffic(String pipeline, Path control, List<RecordCounts> history) {

  void start() {
    set("fed");
    await(90, counts -> assertThat(counts.sent()).isPositive());
  }

  /** Sends all records to the first partition. */
  void skew() {
    set("skewed");
  }

  /** Returns when the counts include the last record. */
  void pause() {
    set("paused");
    int paused = mark();
    Waits.until(
        60,
        "the traffic has paused",
        () -> mark() > paused + 1 && history.get(mark() - 2).sent() == sent());
  }

  void resume() {
    try {
      Files.deleteIfExists(control.resolve(pipeline + ".paused"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the traffic without waiting. */
  void stop() {
    set("paused");
  }

  private void set(String state) {
    try {
      Files.writeString(control.resolve(pipeline + "." + state), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RecordCounts counts() {
    assertThat(history).as("the counts of " + pipeline).isNotEmpty();
    return history.get(history.size() - 1);
  }

  int sent() {
    return counts().sent();
  }

  /** The present position in the history. */
  int mark() {
    return history.size();
  }

  List<RecordCounts> since(int mark) {
    return history.stream().skip(mark).toList();
  }

  void await(int seconds, Consumer<RecordCounts> assertions) {
    within(seconds, () -> assertThat(counts()).as(pipeline).satisfies(assertions));
  }

  /** Waits until so many further records were sent. */
  void awaitSent(int records, int seconds) {
    int goal = sent() + records;
    await(seconds, counts -> assertThat(counts.sent()).isGreaterThanOrEqualTo(goal));
  }

  void awaitResultsUpTo(int id, int seconds) {
    await(seconds, counts -> RecordChecks.assertResultsUpTo(id, counts));
  }

  /** Waits until all present records, and so many further ones, have a result. */
  void awaitResultsOfNext(int records, int seconds) {
    awaitResultsUpTo(sent() + records, seconds);
  }

  /** Waits until no record has waited for more than two seconds. */
  void awaitNoBacklog(int seconds) {
    await(seconds, counts -> assertThat(counts.waitSeconds()).isLessThanOrEqualTo(2));
  }

  /** Checks that each record has exactly one output, and has had it soon since the mark. */
  void assertUndisturbed(int mark, int longestWaitSeconds) {
    awaitNoBacklog(60);
    RecordChecks.assertOneOutputEach(counts());
    int longest = RecordChecks.assertWaitedAtMost(longestWaitSeconds * Waits.PATIENCE, since(mark));
    TestCluster.report(
        pipeline, sent() + " records, each once; the longest wait was " + longest + " s");
  }

  /** Checks that each record gets exactly one output, however long it has had to wait. */
  void assertCatchesUp() {
    awaitResultsOfNext(0, 180);
    RecordChecks.assertOneOutputEach(counts());
    TestCluster.report(pipeline, sent() + " records, each once");
  }

  /** Pauses, and waits until each record has a result. */
  void drain() {
    pause();
    await(90, counts -> RecordChecks.assertResultsUpTo(counts.sent() - 1, counts));
  }
}
