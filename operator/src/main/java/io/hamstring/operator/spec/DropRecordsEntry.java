package io.hamstring.operator.spec;

import java.util.Optional;

/**
 * One stage's entry in the {@code hamstring.io/drop-records} annotation. The entry allows a spec
 * edit to discard the stage's unprocessed records. It works only once, so that a forgotten
 * annotation does not make later edits lose records.
 *
 * @param text the stage's name, optionally followed by {@code @} and any token. Changing the token
 *     makes the entry work again.
 */
public record DropRecordsEntry(String stage, String text) {

  /**
   * The Deployment annotation that stores an entry that must not take effect again. Either an edit
   * has already used the entry, or the entry existed before the stage was created.
   */
  public static final String USED = "hamstring.io/drop-records-used";

  /** The last entry that names this stage. */
  public static Optional<DropRecordsEntry> of(PipelineAnnotations annotations, String stage) {
    return annotations.droppedStages().stream()
        .filter(text -> text.equals(stage) || text.startsWith(stage + "@"))
        .reduce((_, later) -> later)
        .map(text -> new DropRecordsEntry(stage, text));
  }

  /** The warning shown while no edit has used the entry. */
  public String unusedWarning() {
    return ("annotation %s: the next edit that removes the stage '%s' or changes its input discards"
            + " its unprocessed records; remove the annotation unless this is intended")
        .formatted(PipelineAnnotations.DROP_RECORDS, stage);
  }

  /**
   * The warning that this entry belongs to an earlier edit, so the stage's remaining records are
   * processed instead of discarded.
   */
  public String usedWarning() {
    return ("annotation %s: '%s' belongs to an earlier edit, so the waiting records are processed; to"
            + " discard them, change it to %s@<a new token>")
        .formatted(PipelineAnnotations.DROP_RECORDS, text, stage);
  }
}
