package io.hamstring.kafka.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.kafka.internals.Linkage;
import io.hamstring.stage.Partition;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;

class CurrentLogEndReaderTest {

  /** Uses a separate class loader, because a linkage failure is permanent. */
  @Test
  void unsupportedClientRequiresNoLeaderEpochs() throws Exception {
    var urls = new ArrayList<URL>();
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      var epochs =
          (Supplier<?>)
              loader.loadClass(UnsupportedClient.class.getName()).getConstructor().newInstance();

      assertThat(epochs.get()).isEqualTo(Map.of());
    }
  }

  /** Has no client settings, so any attempt to connect fails. */
  public static final class UnsupportedClient implements Supplier<Map<Partition, Integer>> {
    @Override
    public Map<Partition, Integer> get() {
      Linkage.failed(new KafkaException("cannot create a Selector"));
      return new CurrentLogEndReader(Map::of).highestEpochs(Set.of(new Partition("in", 0)));
    }
  }
}
