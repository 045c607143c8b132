package io.hamstring.operator.resources;

import com.google.common.hash.Hashing;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secret key from which the operator computes a token for each pipeline. With this token it
 * proves to workers that it assigned a role. Because tokens are computed, the operator never has to
 * read the Secrets that contain them. The key is in a Secret of the operator's namespace, which is
 * read or created when the first pipeline needs it.
 *
 * <p>A token is an HMAC of the pipeline's UID.
 */
public final class RoleTokenKeyStore {

  public static final String SECRET = "hamstring-operator-roles";

  private static final Logger LOG = LoggerFactory.getLogger(RoleTokenKeyStore.class);
  private static final String ENTRY = "key";
  private static final int KEY_BYTES = 32;

  private final KubernetesClient client;
  private final String namespace;

  // If two threads create the key at once, both read the stored one.
  private volatile byte[] key;

  public RoleTokenKeyStore(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * The token for the workers of a pipeline; empty until the key was read. A recreated pipeline has
   * another token.
   */
  public Optional<String> tokenOf(Pipeline pipeline) {
    return Optional.ofNullable(key).map(known -> token(known, "role " + pipeline.uid()));
  }

  private static String token(byte[] key, String text) {
    return Hashing.hmacSha256(key).hashString(text, StandardCharsets.UTF_8).toString();
  }

  /**
   * Whether the pipeline needs the key, and the operator has to try again because no event reports
   * it.
   */
  public boolean isKeyMissing(SpecResolution specResolution) {
    return key == null
        && specResolution.pipeline().stream()
            .flatMap(pipeline -> pipeline.stages().stream())
            .anyMatch(PipelineStage::keepsStandbys);
  }

  /**
   * Removes the standby workers from the pipeline if there is no key, because nobody could assign
   * their roles.
   *
   * @throws KubernetesClientException if the API server cannot say at present whether there is a
   *     key
   */
  public SpecResolution withoutStandbyIfKeyMissing(SpecResolution specResolution) {
    if (!isKeyMissing(specResolution)) {
      return specResolution;
    }
    try {
      key = read().orElseGet(this::make);
      return specResolution;
    } catch (KubernetesClientException | IllegalArgumentException refused) {
      if (refused instanceof KubernetesClientException failure && isOutage(failure)) {
        throw failure;
      }
      var problem =
          ("spec.stages[].standby: the operator starts no standby workers, because it can"
                  + " neither read nor create Secret %s/%s with the key for role assignments (the chart"
                  + " value rbac.standby=true grants this permission): %s")
              .formatted(
                  namespace,
                  SECRET,
                  refused instanceof KubernetesClientException answer
                      ? ApiErrors.messageOf(answer)
                      : refused.getMessage());
      LOG.warn("{}", problem);
      var pipeline = specResolution.pipeline().orElseThrow();
      var warnings = new ArrayList<>(specResolution.specWarnings());
      warnings.add(SpecProblem.ofPipeline(problem));
      return SpecResolution.of(
          pipeline.with(pipeline.stages().stream().map(PipelineStage::withoutStandby).toList()),
          warnings);
    }
  }

  /** An API server that is starting may not accept the operator's token yet. */
  private static boolean isOutage(KubernetesClientException failure) {
    return failure.getCode() < HttpURLConnection.HTTP_BAD_REQUEST
        || failure.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED
        || ApiErrors.isTransient(failure);
  }

  private Optional<byte[]> read() {
    return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(SECRET).get())
        .map(Secret::getData)
        .map(data -> data.get(ENTRY))
        .map(Base64.getDecoder()::decode)
        .map(RoleTokenKeyStore::checked);
  }

  private static byte[] checked(byte[] stored) {
    if (stored.length != KEY_BYTES) {
      throw new IllegalArgumentException(
          "the key must have " + KEY_BYTES + " bytes, but has " + stored.length);
    }
    return stored;
  }

  private byte[] make() {
    var bytes = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(bytes);
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(SECRET)
            .withLabels(Map.of(ReservedPodNames.MANAGED_BY, ReservedPodNames.OPERATOR))
            .endMetadata()
            .withType("Opaque")
            .addToData(ENTRY, Base64.getEncoder().encodeToString(bytes))
            .build();
    try {
      client.resource(secret).create();
      return bytes;
    } catch (KubernetesClientException failed) {
      // Another thread or operator created it first.
      if (failed.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return read().orElseThrow(() -> failed);
      }
      throw failed;
    }
  }
}
