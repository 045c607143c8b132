package io.hamstring.cli.userkafka;

import io.hamstring.contract.PrintableText;
import java.util.List;

/**
 * The reasons against a run on the user's Kafka.
 *
 * @param refusals why the run must not start
 * @param warnings the topics in which the run's results may mix with those of another pipeline
 * @param groupsToConfirm the unconfirmed groups of the stages that may disturb another pipeline
 */
public record Objections(
    List<String> refusals, List<String> warnings, List<String> groupsToConfirm) {

  /** The ways to continue, the safest first; empty if no group needs a confirmation. */
  public List<String> advice() {
    if (groupsToConfirm.isEmpty()) {
      return List.of();
    }
    return List.of(
        "To test safely with real records, save them to a file (kcat -C -e -J), and run with"
            + " --input FILE --input-format records instead of --kafka.",
        "To run alongside another pipeline, change all of the following: the pipeline name,"
            + " spec.kafka.topics.prefix, and each stage's outputs.topics,"
            + " onPoison.deadLetterTopic and group, if set.",
        "If no other pipeline uses these groups and topics, confirm with --confirm-group "
            + PrintableText.of(String.join(" --confirm-group ", groupsToConfirm)));
  }
}
