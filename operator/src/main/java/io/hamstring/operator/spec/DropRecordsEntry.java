package io.hamstring.operator.spec;

import java.util.Optional;

/**
 * The entry of {@link PipelineAnnotations#DROP_RECORDS} for one stage. It applies to only one edit,
 * so that a forgotten annotation loses no records.
 *
 * @param text the stage's name, optionally followed by {@code @} and a token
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
        .reduce((earlier, later) -> later)
        .map(text -> new DropRecordsEntry(stage, text));
  }

  /** The warning shown while no edit has used the entry. */
  public String unusedWarning() {
    return ("annotation %s: the next edit that removes the stage '%s' or changes its input discards"
            + " its unprocessed records; remove the annotation unless this is intended")
        .formatted(PipelineAnnotations.DROP_RECORDS, stage);
  }

  /**
   * The warning shown while a stage's unprocessed records are kept because its entry was already
   * used.
   */
  public String usedWarning() {
    return ("annotation %s: '%s' belongs to an earlier edit, so the waiting records are processed; to"
            + " discard them, change it to %s@<a new token>")
        .formatted(PipelineAnnotations.DROP_RECORDS, text, stage);
  }
}
