package io.hamstring.operator.yaml;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Limits the time and memory used to read one file. Content that an alias repeats is counted each
 * time.
 */
final class YamlLimits {

  static final int MAX_DEPTH = 100;

  private static final int MAX_VALUES_OF_DOCUMENT = 100_000;
  private static final int MAX_VALUES_OF_FILE = 300_000;

  /**
   * The maximum number of characters in a document's scalars. Kubernetes accepts no larger object.
   */
  private static final int MAX_TEXT_OF_DOCUMENT = 3 << 20;

  /**
   * The maximum number of characters per file. It counts the text of scalars, and also the field
   * paths, such as {@code spec.stages[0].name}, that are kept for looking up line numbers.
   */
  private static final int MAX_CHARACTERS_OF_FILE = 32 << 20;

  private int eventsOfDocument;
  private int valuesOfDocument;
  private int valuesOfFile;
  private long textOfDocument;
  private long charactersOfFile;

  /** Thrown when the file exceeds a limit. */
  static final class ExceededException extends YAMLException {

    private static final long serialVersionUID = 1L;

    private ExceededException(Mark at, String problem) {
      super("line " + (at.getLine() + 1) + ": " + problem);
    }
  }

  /**
   * Wraps {@code parser} so that it rejects an oversized document before the whole document is in
   * memory.
   */
  Parser limit(Parser parser) {
    return new Parser() {
      @Override
      public boolean checkEvent(Event.ID choice) {
        return parser.checkEvent(choice);
      }

      @Override
      public Event peekEvent() {
        return parser.peekEvent();
      }

      @Override
      public Event getEvent() {
        var event = parser.getEvent();
        // Each value produces up to three events: its key, its start and its end.
        if (++eventsOfDocument > 3 * MAX_VALUES_OF_DOCUMENT) {
          throw tooManyValues(event.getStartMark());
        }
        return event;
      }
    };
  }

  void endDocument() {
    eventsOfDocument = 0;
    valuesOfDocument = 0;
    textOfDocument = 0;
  }

  void countValue(Mark at, String path, int depth) {
    if (depth > MAX_DEPTH) {
      throw new ExceededException(
          at, "nesting exceeds " + MAX_DEPTH + " levels; check for a recursive alias");
    }
    if (++valuesOfDocument > MAX_VALUES_OF_DOCUMENT || ++valuesOfFile > MAX_VALUES_OF_FILE) {
      throw tooManyValues(at);
    }
    countCharacters(at, path);
  }

  void countText(Mark at, String text) {
    textOfDocument += text.length();
    countCharacters(at, text);
  }

  private void countCharacters(Mark at, String text) {
    charactersOfFile += text.length();
    if (textOfDocument > MAX_TEXT_OF_DOCUMENT || charactersOfFile > MAX_CHARACTERS_OF_FILE) {
      throw new ExceededException(
          at,
          "text is limited to 3 MiB per document and 32 MiB per file after alias expansion; use"
              + " fewer aliases or shorter strings");
    }
  }

  private static ExceededException tooManyValues(Mark at) {
    return new ExceededException(
        at,
        "the limit is "
            + MAX_VALUES_OF_DOCUMENT
            + " values per document and "
            + MAX_VALUES_OF_FILE
            + " per file after alias expansion; use fewer aliases, or split the file");
  }
}
