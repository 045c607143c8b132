package io.hamstring.api.v1alpha1;

/**
 * The forms that texts of the API must have, as regular expressions. Durations have rules such as
 * "duration from 1s to 5m" instead; {@code GeneratedCrd} in the build turns them into CEL.
 */
final class FieldFormats {

  /** {@code 512}, {@code 64Ki}, {@code 16Mi}. */
  static final String BYTES = "^[1-9][0-9]{0,8}(Ki|Mi|Gi|k|M|G)?$";

  /** The characters that Kafka allows in names of topics. */
  static final String TOPIC = "^[A-Za-z0-9._-]+$";

  /** A DNS label, so that names made from it are legal. */
  static final String STAGE_NAME = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$";

  static final String OBJECT_NAME = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$";

  static final String DATA_KEY = "^[-._a-zA-Z0-9]+$";

  /** The key of a label: a name, before it perhaps a domain and a slash. */
  static final String LABEL_KEY =
      "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$";

  /** {@code host:port}, several separated by commas; IPv6 addresses in brackets. */
  static final String BOOTSTRAP =
      "^(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5}"
          + "(,\\s*(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5})*$";

  /** A fully qualified Java class name; {@code $} before a nested class. */
  static final String JAVA_CLASS = "^[A-Za-z_$][A-Za-z0-9_$]*(\\.[A-Za-z_$][A-Za-z0-9_$]*)*$";

  static final String GROUP = "^\\S(.*\\S)?$";

  private FieldFormats() {}
}
