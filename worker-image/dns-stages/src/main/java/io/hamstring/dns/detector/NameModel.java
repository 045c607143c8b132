package io.hamstring.dns.detector;

import java.net.IDN;
import java.nio.ByteBuffer;
import java.text.Normalizer;
import java.util.Arrays;

/**
 * The built-in model for names: a logistic model of {@link NameFeatures} that tells generated names
 * from chosen ones. Immutable.
 *
 * <p>Every sixth malware family is kept out of training. {@code detection.sh train} writes the same
 * file on every machine.
 */
public final class NameModel implements NameScorer {

  public static final String RESOURCE = "name-model.bin";

  private final float bias;
  private final float scale;
  private final byte[] weights;
  private final KnownSites knownSites;
  private final String checksum;

  public NameModel(byte[] bytes) {
    var buffer = ByteBuffer.wrap(bytes);
    this.bias = buffer.getFloat();
    this.scale = buffer.getFloat();
    this.weights = new byte[NameFeatures.COUNT];
    buffer.get(weights);
    var sites = new byte[KnownSites.BYTES];
    buffer.get(sites);
    this.knownSites = new KnownSites(sites);
    this.checksum = ModelResource.sha256(bytes);
  }

  public static NameModel load() {
    return new NameModel(ModelResource.read(NameModel.class, RESOURCE));
  }

  @Override
  public double logOdds(RegisteredDomain domain) {
    return logOdds(domain.label(), domain.suffix());
  }

  public boolean looksEncoded(String label) {
    return logOdds(label, "") > 0;
  }

  private double logOdds(String label, String suffix) {
    var features = NameFeatures.of(label, suffix);
    int sum = 0;
    for (int feature : features) {
      sum += weights[feature];
    }
    return bias + scale * sum / Math.sqrt(features.length);
  }

  /** Whether this is the domain of a real site in the training data. */
  public boolean isKnownSite(RegisteredDomain domain) {
    return knownSites.contains(domain.toString());
  }

  @Override
  public String checksum() {
    return checksum;
  }

  /**
   * A set of registered domains of real sites, stored as a Bloom filter. It contains all sites of
   * the training data, and about one in 200 other domains by mistake.
   */
  public static final class KnownSites {

    public static final int BYTES = 1 << 16;

    private static final int HASHES = 5;

    private final byte[] bits;

    public KnownSites(byte[] bits) {
      this.bits = bits;
    }

    public void add(String domain) {
      for (int i = 0; i < HASHES; i++) {
        int bit = bit(domain, i);
        bits[bit >> 3] |= (byte) (1 << (bit & 7));
      }
    }

    boolean contains(String domain) {
      for (int i = 0; i < HASHES; i++) {
        int bit = bit(domain, i);
        if ((bits[bit >> 3] & 1 << (bit & 7)) == 0) {
          return false;
        }
      }
      return true;
    }

    private static int bit(String domain, int number) {
      int hash = domain.hashCode() * 0x9e3779b1;
      int step = (hash ^ (hash >>> 16)) * 0x85ebca6b;
      int mixed = hash + number * (step ^ (step >>> 13) | 1);
      return (mixed ^ (mixed >>> 15)) & (BYTES * 8 - 1);
    }
  }

  /**
   * Converts a label of a domain name to the features of the {@link NameModel}: hashed sequences of
   * one to four characters, and of three to six character classes (vowel, consonant, digit).
   * Punycode is decoded first, so that {@code xn--mller-kva} counts as {@code muller}.
   */
  public static final class NameFeatures {

    public static final int COUNT = 1 << 16;

    private static final int MAX_LABEL = 63;
    private static final int MAX_CHARACTERS = 4;
    private static final int MIN_CLASSES = 3;
    private static final int MAX_CLASSES = 6;
    private static final int PRIME = 16_777_619;
    private static final char EDGE = '^';

    /** A letter outside of ASCII. */
    private static final char FOREIGN = '\u00ff';

    private NameFeatures() {}

    /**
     * @param label the label that a person or a program chose, in lower case
     * @param suffix the part of the name after it; only its top-level domain counts; may be empty
     */
    public static int[] of(String label, String suffix) {
      var text = text(label);
      int length = text.length;
      var features = new int[length * (MAX_CHARACTERS + MAX_CLASSES - MIN_CLASSES + 1) + 2];
      int size = 0;
      for (int start = 0; start < length; start++) {
        int characters = 1;
        int classes = 2;
        int end = Math.min(length, start + MAX_CLASSES);
        for (int i = start; i < end; i++) {
          int count = i - start + 1;
          if (count <= MAX_CHARACTERS) {
            characters = (characters ^ text[i]) * PRIME;
            features[size++] = index(characters + count);
          }
          classes = (classes ^ characterClass(text[i])) * PRIME;
          if (count >= MIN_CLASSES) {
            features[size++] = index(classes - count);
          }
        }
      }
      features[size++] = index(3 + Math.min(length, 32) * PRIME);
      if (!suffix.isEmpty()) {
        features[size++] = index(suffix.substring(suffix.lastIndexOf('.') + 1).hashCode() * PRIME);
      }
      return Arrays.copyOf(features, size);
    }

    private static char[] text(String label) {
      var text = label.startsWith("xn--") ? withoutAccents(IDN.toUnicode(label)) : label;
      int length = Math.min(text.length(), MAX_LABEL);
      var characters = new char[length + 2];
      characters[0] = EDGE;
      for (int i = 0; i < length; i++) {
        char c = text.charAt(i);
        characters[i + 1] = c < 128 ? c : FOREIGN;
      }
      characters[length + 1] = EDGE;
      return characters;
    }

    private static String withoutAccents(String text) {
      return Normalizer.normalize(text, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
    }

    private static int characterClass(char c) {
      if (c >= 'a' && c <= 'z') {
        return "aeiouy".indexOf(c) >= 0 ? 'v' : 'c';
      }
      return c >= '0' && c <= '9' ? 'd' : c;
    }

    private static int index(int hash) {
      int mixed = (hash ^ (hash >>> 15)) * 0x2c1b3c6d;
      return (mixed ^ (mixed >>> 13)) & (COUNT - 1);
    }
  }
}
