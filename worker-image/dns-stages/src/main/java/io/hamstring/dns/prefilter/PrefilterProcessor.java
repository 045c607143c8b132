package io.hamstring.dns.prefilter;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.rules.LogLineRules;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import java.util.List;
import java.util.Locale;

/**
 * The prefilter stage: removes irrelevant lines from a batch, and drops a batch without relevant
 * lines.
 *
 * @param rules the rules of this stage's configuration, which list the relevant values
 */
public record PrefilterProcessor(
    RelevanceMethod relevanceMethod, LogLineRules rules, List<String> topics)
    implements LogLineBatch.Processor {

  public static PrefilterProcessor of(ConfigSection config, List<String> topics) {
    return new PrefilterProcessor(
        config.choice("relevanceMethod", RelevanceMethod.class, RelevanceMethod.NO_RELEVANCE_CHECK),
        LogLineRules.of(config, "requiredLogInformation"),
        topics);
  }

  /** How the prefilter decides which lines are relevant, with HAMSTRING's names. */
  enum RelevanceMethod {
    NO_RELEVANCE_CHECK,
    /** Lines are relevant if their fields have the values that the rules list as relevant. */
    CHECK_DGA_RELEVANCE
  }

  @Override
  public boolean isNonBlocking() {
    return true;
  }

  /** Whether a line, or at least one line of a window, is relevant. */
  private boolean isRelevant(JsonNode item) {
    return relevanceMethod == RelevanceMethod.NO_RELEVANCE_CHECK
        || LogLineBatch.lines(item).stream().anyMatch(rules::isRelevant);
  }

  @Override
  public void process(InputRecord record, LogLineBatch document, Result.Builder result) {
    var relevant = document.data().stream().filter(this::isRelevant).toList();
    if (relevant.isEmpty()) {
      var rule = relevanceMethod.name().toLowerCase(Locale.ROOT);
      result.withoutOutput(record, RecordOutcome.FILTERED, rule);
      return;
    }
    var value = document.encodedWith(DeterministicId.batchRow(record.id(), "prefilter"), relevant);
    for (var topic : topics) {
      result.output(topic, record.key(), value, record);
    }
  }
}
