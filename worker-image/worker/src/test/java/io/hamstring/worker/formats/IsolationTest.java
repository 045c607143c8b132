package io.hamstring.worker.formats;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IsolationTest {

  /** The worker's jars come first on the class path, so they would replace those of a stage. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.apache.avro.Schema",
        "com.google.protobuf.Message",
        "com.google.gson.Gson",
        "com.networknt.schema.Schema",
        "com.squareup.wire.Syntax",
        "kotlin.Unit",
        "okio.Buffer"
      })
  void theLibrariesOfTheFormatsAreNotOnTheClassPath(String name) {
    assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
  }
}
