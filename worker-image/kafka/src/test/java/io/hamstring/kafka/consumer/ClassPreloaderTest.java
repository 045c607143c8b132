package io.hamstring.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Fails if a new version of kafka-clients has moved classes; update the list then. */
class ClassPreloaderTest {

  @Test
  void everyListedClassExists() {
    var missing = new ArrayList<String>();
    for (var name : ClassPreloader.classNames()) {
      try {
        Class.forName(name, false, ClassPreloader.class.getClassLoader());
      } catch (ClassNotFoundException gone) {
        missing.add(name);
      }
    }

    assertThat(ClassPreloader.classNames()).hasSizeGreaterThan(100).isSorted();
    assertThat(missing).isEmpty();
  }
}
