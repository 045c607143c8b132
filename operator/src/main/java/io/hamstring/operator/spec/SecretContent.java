package io.hamstring.operator.spec;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** The content of a Secret or ConfigMap. Never printed. */
public final class SecretContent {

  public static final SecretContent ABSENT = new SecretContent(State.ABSENT, Map.of(), "");

  /** NIST SP 800-132 recommends at least 1,000. */
  private static final int ITERATIONS = 20_000;

  private static final int HASH_BITS = 128;

  final State state;

  /** The values by key; empty unless the Secret exists. */
  final Map<String, byte[]> data;

  final String detail;
  private final Map<String, String> hashes = new ConcurrentHashMap<>();

  private SecretContent(State state, Map<String, byte[]> data, String detail) {
    this.state = state;
    this.data = Map.copyOf(data);
    this.detail = detail;
  }

  enum State {
    PRESENT,
    ABSENT,
    /** The operator is not allowed to read the Secret. */
    FORBIDDEN
  }

  public static SecretContent of(Map<String, byte[]> data) {
    return new SecretContent(State.PRESENT, data, "");
  }

  public static SecretContent forbidden(String detail) {
    return new SecretContent(State.FORBIDDEN, Map.of(), detail);
  }

  String keys() {
    return data.isEmpty() ? "none" : String.join(", ", new TreeMap<>(data).keySet());
  }

  /**
   * The hash of a value for annotations, which more people can read than Secrets. It is salted and
   * slow to compute, so nobody can find a password by trying likely ones. Each one is computed only
   * once.
   *
   * @param key null for all values together
   * @param owner the namespace and name of this Secret
   */
  String hashOf(String key, String owner) {
    return hashes.computeIfAbsent(
        key == null ? "" : key,
        first -> {
          try {
            var secret =
                new TreeMap<>(data)
                    .entrySet().stream()
                        .filter(value -> key == null || value.getKey().equals(key))
                        .map(
                            value ->
                                value.getKey() + "=" + HexFormat.of().formatHex(value.getValue()))
                        .collect(Collectors.joining(","));
            var salt = owner.getBytes(StandardCharsets.UTF_8);
            var spec = new PBEKeySpec(secret.toCharArray(), salt, ITERATIONS, HASH_BITS);
            var factory = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256");
            return HexFormat.of().formatHex(factory.generateSecret(spec).getEncoded());
          } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java has PBKDF2 with SHA-256", impossible);
          }
        });
  }

  @Override
  public String toString() {
    return "Secret content: " + state;
  }
}
