package io.hamstring.operator.resources;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.operator.telemetry.StageKey;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;

/**
 * The tokens with which the operator reads the free texts of worker reports. Each stage keeps its
 * token in its rollout ConfigMap, which pods mount already, so a token is no part of a version.
 */
public final class ReportTokens {

  private static final int KEY_BYTES = 32;

  /** New tokens are derived from a key, so that they are stable while the cache lags behind. */
  private final HashFunction derivation;

  public ReportTokens() {
    var key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    derivation = Hashing.hmacSha256(key);
  }

  /** The token in a rollout ConfigMap; empty if it has none, or a malformed one. */
  static Optional<String> in(Map<String, String> entries) {
    return Optional.ofNullable(entries.get(WorkerPodConstants.REPORT_TOKEN))
        .filter(token -> token.matches("[0-9a-f]{64}"));
  }

  /** The token to store for a stage: the one in its rollout ConfigMap, or a new one. */
  public String of(StageKey stage, String pipelineUid, Map<String, String> rolloutEntries) {
    return in(rolloutEntries)
        .orElseGet(
            () ->
                derivation
                    .hashString(pipelineUid + " " + stage, StandardCharsets.UTF_8)
                    .toString());
  }
}
