package io.hamstring.operator.yaml;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.Parser;

/** Bounds the time and memory for one file. What an alias repeats counts each time. */
final class YamlLimits {

  static final int MAX_DEPTH = 100;

  private static final int MAX_VALUES_OF_DOCUMENT = 100_000;
  private static final int MAX_VALUES_OF_FILE = 300_000;

  /** Kubernetes accepts no larger object. */
  private static final int MAX_TEXT_OF_DOCUMENT = 3 << 20;

  /** The texts, and the paths by which their lines are remembered. */
  private static final int MAX_CHARACTERS_OF_FILE = 32 << 20;

  private int eventsOfDocument;
  private int valuesOfDocument;
  private int valuesOfFile;
  private long textOfDocument;
  private long charactersOfFile;

  /** The file is beyond a limit. */
  static final class ExceededException extends YAMLException {

    private static final long serialVersionUID = 1L;

    private ExceededException(Mark at, String problem) {
      super("line " + (at.getLine() + 1) + ": " + problem);
    }
  }

  /** A parser that stops at a document that is too large, before all of it is in memory. */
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
        // A value also has a key, and maybe an end.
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
          at, "it has more than " + MAX_DEPTH + " levels; does an alias contain itself?");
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
          "a document may have 3 MiB of text and a file 32 MiB, with all that aliases repeat;"
              + " use fewer aliases, or shorter texts");
    }
  }

  private static ExceededException tooManyValues(Mark at) {
    return new ExceededException(
        at,
        "a document may have "
            + MAX_VALUES_OF_DOCUMENT
            + " values and a file "
            + MAX_VALUES_OF_FILE
            + ", with all that aliases repeat; use fewer aliases, or split the file");
  }
}
