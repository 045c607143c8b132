package io.hamstring.dns.detector;

import java.util.Collections;
import java.util.List;

/** Judges registered domains by their names alone. Thread-safe. */
public interface NameScorer {

  int FEATURES = DomainFeatures.COUNT;

  /**
   * The natural logarithm of the odds that a program generated the name. It is positive if that is
   * more likely than that a person chose it.
   */
  double logOdds(RegisteredDomain domain);

  /** Uses a classifier that reads HAMSTRING's 44 features. */
  static NameScorer of(BinaryClassifier model) {
    return new NameScorer() {
      @Override
      public double logOdds(RegisteredDomain domain) {
        // Rounding errors can lead to more than 1.
        double probability = Math.min(1, model.probability(DomainFeatures.of(domain.toString())));
        return Math.log(probability / (1 - probability));
      }

      @Override
      public String checksum() {
        return model.checksum();
      }
    };
  }

  /** The SHA-256 of the model, in lower-case hexadecimal. */
  String checksum();

  /**
   * Computes the 44 features of a domain name that HAMSTRING's DGA detector uses, in its order.
   * They are: the number of labels, the length of the label that sorts last, and the length of the
   * name; the share of each letter a to z; then, for the subdomain, the second-level label and the
   * whole name, whether it exists and its shares of letters, digits and other characters; last, the
   * entropies in bits of the whole name, the subdomain and the second-level label.
   */
  final class DomainFeatures {

    public static final int COUNT = 44;

    private static final int LETTERS = 3;
    private static final int THIRD_LEVEL = 29;
    private static final int SECOND_LEVEL = 33;
    private static final int WHOLE = 37;
    private static final int ENTROPIES = 41;

    private DomainFeatures() {}

    /** Returns the features of a name without its leading and trailing dots. */
    public static double[] of(String name) {
      var features = new double[COUNT];
      var text = RegisteredDomain.withoutDots(name);
      int lastDot = text.lastIndexOf('.');
      int dotBefore = lastDot < 0 ? -1 : text.lastIndexOf('.', lastDot - 1);
      var secondLevel = lastDot < 0 ? "" : text.substring(dotBefore + 1, lastDot);
      var thirdLevel = dotBefore < 0 ? "" : text.substring(0, dotBefore);
      var labels = List.of(text.split("\\.", -1));
      features[0] = labels.size();
      features[1] = length(Collections.max(labels));
      features[2] = length(text);
      text.chars()
          .map(c -> c | 0x20)
          .filter(c -> c >= 'a' && c <= 'z')
          .forEach(c -> features[LETTERS + c - 'a']++);
      for (int i = LETTERS; i < THIRD_LEVEL && !text.isEmpty(); i++) {
        features[i] /= features[2];
      }
      shares(thirdLevel, features, THIRD_LEVEL);
      shares(secondLevel, features, SECOND_LEVEL);
      shares(text, features, WHOLE);
      features[ENTROPIES] = entropy(text);
      features[ENTROPIES + 1] = entropy(thirdLevel);
      features[ENTROPIES + 2] = entropy(secondLevel);
      return features;
    }

    private static int length(String text) {
      return text.codePointCount(0, text.length());
    }

    private static void shares(String text, double[] features, int at) {
      if (text.isEmpty()) {
        return;
      }
      double length = length(text);
      features[at] = 1;
      features[at + 1] = text.codePoints().filter(Character::isLetter).count() / length;
      features[at + 2] = text.codePoints().filter(Character::isDigit).count() / length;
      features[at + 3] =
          text.codePoints()
                  .filter(c -> !Character.isLetterOrDigit(c) && !Character.isWhitespace(c))
                  .count()
              / length;
    }

    /** The Shannon entropy of the characters, in bits. */
    private static double entropy(String text) {
      var sorted = text.codePoints().sorted().toArray();
      double weighted = 0;
      for (int start = 0; start < sorted.length; ) {
        int end = start;
        while (end < sorted.length && sorted[end] == sorted[start]) {
          end++;
        }
        weighted += (end - start) * logarithm(end - start);
        start = end;
      }
      return text.isEmpty() ? 0 : Math.max(0, logarithm(sorted.length) - weighted / sorted.length);
    }

    /** To the base 2, with the same result on every machine. */
    private static double logarithm(int number) {
      return StrictMath.log(number) / StrictMath.log(2);
    }
  }
}
