package io.hamstring.spring;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.kafka.autoconfigure.SslBundleSslEngineFactory;
import org.springframework.boot.ssl.SslBundle;

/**
 * Internal: gives Kafka's clients an SSL bundle. Boot passes the bundle as an object among the
 * client properties, but the library's properties are strings, so they refer to the bundle by an
 * ID.
 */
public final class NamedBundleEngineFactory extends SslBundleSslEngineFactory {

  static final String BUNDLE_ID = "hamstring.ssl.bundle.id";
  static final Map<String, SslBundle> BUNDLES = new ConcurrentHashMap<>();

  @Override
  public void configure(Map<String, ?> configs) {
    super.configure(withBundle(configs));
  }

  @Override
  public boolean shouldBeRebuilt(Map<String, Object> nextConfigs) {
    return super.shouldBeRebuilt(withBundle(nextConfigs));
  }

  private static Map<String, Object> withBundle(Map<String, ?> configs) {
    return Map.of(SslBundle.class.getName(), BUNDLES.get(String.valueOf(configs.get(BUNDLE_ID))));
  }
}
