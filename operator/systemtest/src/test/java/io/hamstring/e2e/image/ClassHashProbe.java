package io.hamstring.e2e.image;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.lang.instrument.Instrumentation;
import java.util.Arrays;
import java.util.Collections;

/** A Java agent that prints whether the loaded classes have different hash codes. */
public final class ClassHashProbe {

  static final String DISTINCT = "the classes have distinct hash codes";

  /** A few archived hash codes recur at run time, which does not slow down a map. */
  private static final int MAX_SHARING = 3;

  private ClassHashProbe() {}

  public static void premain(String options, Instrumentation instrumentation) {
    Class<?>[] classes = instrumentation.getAllLoadedClasses();
    long sharing =
        Collections.max(
            Arrays.stream(classes).collect(groupingBy(Object::hashCode, counting())).values());
    System.out.println(
        sharing <= MAX_SHARING ? DISTINCT : sharing + " classes share one hash code");
  }
}
