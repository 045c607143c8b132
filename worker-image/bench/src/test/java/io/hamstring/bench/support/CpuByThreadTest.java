package io.hamstring.bench.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CpuByThreadTest {

  @Test
  void nameMayContainSpacesAndBrackets() {
    var stat =
        "4711 (pool (a) b-12) S 1 4700 4700 0 -1 4194368 900 0 3 0 250 25 7 7 20 0 31 0 99\n";

    assertThat(CpuByThread.name(stat)).isEqualTo("pool (a) b");
    assertThat(CpuByThread.seconds(stat)).isEqualTo(2.75);
  }

  @Test
  void bothCompilersCount() {
    var threads = Map.of("C1 CompilerThre", 2.0, "C2 CompilerThre", 30.0, "VM Thread", 1.0);

    assertThat(new CpuByThread(40, threads).compilers()).isEqualTo(32);
  }
}
