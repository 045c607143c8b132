package io.hamstring.operator;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.operator.spec.StoredJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads API server responses as {@link StoredJson}.
 *
 * <p>A response can still be unreadable, for example if a different version of the CRD is
 * installed. The Java Operator SDK 5.2.3 stops a watch permanently if a Jackson exception is among
 * the causes of its failure. This class therefore throws exceptions without a cause, so that the
 * informer retries the list request until it succeeds.
 */
final class ApiSerialization extends KubernetesSerialization {

  ApiSerialization() {
    super(StoredJson.newMapper(), true);
  }

  @Override
  protected void configureMapper(ObjectMapper mapper) {
    super.configureMapper(mapper);
    // The module that is registered last takes precedence.
    mapper.registerModule(new SimpleModule().addDeserializer(Integer.class, new LenientInteger()));
  }

  /** The other {@code unmarshal} overloads delegate to this one. */
  @Override
  public <T> T unmarshal(InputStream answer, TypeReference<T> type) {
    try (answer) {
      var json = answer.readAllBytes();
      StoredJson.blankDeepLevels(json);
      return super.unmarshal(new ByteArrayInputStream(json), type);
    } catch (IOException | KubernetesClientException unreadable) {
      var reason = unreadable.getCause() == null ? unreadable : unreadable.getCause();
      throw new KubernetesClientException("cannot read an object: " + reason.getMessage());
    }
  }

  /** A watch falls back to this method for an event that it could not deserialize directly. */
  @Override
  public <T> T convertValue(Object value, Class<T> type) {
    try {
      return super.convertValue(value, type);
    } catch (IllegalArgumentException unreadable) {
      throw new IllegalArgumentException("cannot read an object: " + unreadable.getMessage());
    }
  }
}
