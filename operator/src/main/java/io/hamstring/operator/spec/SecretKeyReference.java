package io.hamstring.operator.spec;

/**
 * A reference to an entry of a Secret or ConfigMap in the pipeline's namespace.
 *
 * @param key null for all entries
 */
public record SecretKeyReference(Source source, String key, SpecField field, Content content) {

  SecretKeyReference(String secret, String key, SpecField field, Content content) {
    this(Source.secret(secret), key, field, content);
  }

  public record Source(Kind kind, String name) implements Comparable<Source> {

    public static Source secret(String name) {
      return new Source(Kind.SECRET, name);
    }

    @Override
    public int compareTo(Source other) {
      return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
      return (kind == Kind.SECRET ? "Secret '" : "ConfigMap '") + name + "'";
    }
  }

  public enum Kind {
    SECRET,
    CONFIG_MAP
  }

  public enum Content {
    PASSWORD,
    /** One or more PEM certificates. */
    CERTIFICATES,
    /** A PEM key in PKCS#8 format without a password. */
    PRIVATE_KEY,
    /** A value that only a container uses. */
    ANY,
    /** The same, but the key may be missing. */
    OPTIONAL
  }

  /** Whether only containers use the value, so that the operator does not have to read it. */
  boolean isForContainersOnly() {
    return content == Content.ANY || content == Content.OPTIONAL;
  }
}
