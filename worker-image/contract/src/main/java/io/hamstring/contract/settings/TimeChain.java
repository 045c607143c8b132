package io.hamstring.contract.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A stage's part in a chain that is sorted by time. The chain consists of a {@code sort} stage, all
 * stages upstream of it, and its readers.
 *
 * @param sources the input topics that no stage of the chain writes. The worker derives their
 *     progress from the wall clock and the records.
 * @param upstream the stages whose time this stage follows, one per input topic. An input that is
 *     in neither list, such as a replayed dead-letter topic, has no part in the stage's time.
 * @param timedOutputs the output topics whose readers follow this stage's time. Their records get
 *     the time header.
 * @param allowance the bytes that all input partitions of the stage together can write to {@code
 *     timedOutputs} ahead of the stage's time; 0 if the stage is not paced. A {@code sort} stage is
 *     never paced.
 * @param drains whether this is a removed {@code sort} stage whose input is complete, and which
 *     therefore writes its whole buffer once it has read that input
 * @param finalTime the value of {@link #FINAL_TIME_ENTRY}, which is not part of {@link #format}
 */
public record TimeChain(
    List<String> sources,
    List<Upstream> upstream,
    List<String> timedOutputs,
    long allowance,
    boolean drains,
    OptionalLong finalTime) {

  /**
   * The entry of a stage's rollout ConfigMap. It is empty for a stage outside any chain. A worker
   * that has never seen the entry is outside too, so it must be written before the Deployment.
   */
  public static final String ENTRY = "time-chain";

  /**
   * The entry that only a local run with complete sources adds. It contains the time, in epoch
   * milliseconds, that a source partition reaches at its end instead of the wall clock. It can rise
   * while the workers run. While it exists, no timestamp is compared with the wall clock.
   */
  public static final String FINAL_TIME_ENTRY = "final-time";

  private static final String SORT = "sort";

  /** The value for a stage outside any chain. */
  public static final TimeChain NONE =
      new TimeChain(List.of(), List.of(), List.of(), 0, false, OptionalLong.empty());

  /**
   * The only stage that writes one of the input topics.
   *
   * @param inputs that stage's regular input topics, without a dead-letter topic that it replays
   * @param topic the input topic of the following stage
   * @param isSort whether the writer is a {@code sort} stage, which a stage with timers requires
   */
  public record Upstream(
      String stage, String group, List<String> inputs, String topic, boolean isSort) {

    public Upstream {
      inputs = List.copyOf(inputs);
    }
  }

  public TimeChain {
    sources = List.copyOf(sources);
    upstream = List.copyOf(upstream);
    timedOutputs = List.copyOf(timedOutputs);
  }

  /** The input topics whose partitions publish a time. */
  public List<String> inputs() {
    var inputs = new ArrayList<>(sources);
    upstream.forEach(writer -> inputs.add(writer.topic()));
    return inputs;
  }

  /** Whether a {@code sort} stage writes this input topic. */
  public boolean isSorted(String topic) {
    return upstream.stream().anyMatch(writer -> writer.isSort() && writer.topic().equals(topic));
  }

  public boolean takesPart() {
    return !sources.isEmpty() || !upstream.isEmpty();
  }

  public TimeChain withFinalTime(long time) {
    return new TimeChain(sources, upstream, timedOutputs, allowance, drains, OptionalLong.of(time));
  }

  /**
   * Formats one line per fact, which is a keyword and its fields, separated by spaces. A group is
   * in Base64, because it can contain any character.
   */
  public String format() {
    var lines = new ArrayList<String>();
    sources.forEach(topic -> lines.add("source " + topic));
    for (var writer : upstream) {
      var group = Base64.getEncoder().encodeToString(writer.group().getBytes(UTF_8));
      var inputs = String.join(",", writer.inputs());
      var line = String.join(" ", "upstream", writer.stage(), group, inputs, writer.topic());
      lines.add(writer.isSort() ? line + " " + SORT : line);
    }
    timedOutputs.forEach(topic -> lines.add("output " + topic));
    if (allowance > 0) {
      lines.add("allowance " + allowance);
    }
    if (drains) {
      lines.add("drains");
    }
    return String.join("\n", lines);
  }

  /**
   * Parses the result of {@link #format}, and ignores unknown keywords and any further fields.
   *
   * @return empty if a line is malformed
   */
  public static Optional<TimeChain> parse(String entry) {
    var sources = new ArrayList<String>();
    var upstream = new ArrayList<Upstream>();
    var outputs = new ArrayList<String>();
    long allowance = 0;
    boolean drains = false;
    try {
      for (var line : entry.lines().toList()) {
        var fields = line.split(" ");
        switch (fields[0]) {
          case "source" -> sources.add(fields[1]);
          case "upstream" -> {
            var group = new String(Base64.getDecoder().decode(fields[2]), UTF_8);
            boolean isSort = fields.length > 5 && fields[5].equals(SORT);
            upstream.add(
                new Upstream(fields[1], group, List.of(fields[3].split(",")), fields[4], isSort));
          }
          case "output" -> outputs.add(fields[1]);
          case "allowance" -> allowance = Long.parseLong(fields[1]);
          case "drains" -> drains = true;
          default -> {}
        }
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
    return Optional.of(
        new TimeChain(sources, upstream, outputs, allowance, drains, OptionalLong.empty()));
  }
}
