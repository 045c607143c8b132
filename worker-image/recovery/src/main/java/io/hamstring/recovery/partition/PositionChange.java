package io.hamstring.recovery.partition;

import io.hamstring.contract.report.OffsetJump.Kind;
import io.hamstring.contract.report.ReportPhrase;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Partition;
import java.util.Optional;

/**
 * A move to a position other than the expected one.
 *
 * @param from the expected offset, or -1 if there is none
 * @param to has a leader epoch only if the leader has reported that the logs diverge there
 */
record PositionChange(Kind kind, long from, Position to) {

  /**
   * Describes which records this move may have lost. Empty for the kinds of move that are not
   * reported as a failure, such as the first start of a new group.
   */
  Optional<String> describeLoss(Partition partition) {
    var moved = partition + " continues at offset " + to.offset() + " instead of " + from + ": ";
    return switch (kind) {
      case TOPIC_RECREATED ->
          Optional.of(
              partition
                  + " "
                  + ReportPhrase.TOPIC_RECREATED.text()
                  + " and continues at offset "
                  + to.offset());
      case RECORDS_DELETED ->
          Optional.of(moved + (to.offset() - from) + " offsets no longer exist");
      case LOG_TRUNCATED -> Optional.of(moved + describeTruncation());
      default -> Optional.empty();
    };
  }

  private String describeTruncation() {
    return to.leaderEpoch() >= 0
        ? ReportPhrase.LOG_DIVERGENCE.text()
        : ReportPhrase.LOG_END.text()
            + ", and new records before this offset may have been skipped";
  }
}
