package io.hamstring.e2e.image;

import java.lang.instrument.Instrumentation;
import java.util.Arrays;

/** A Java agent that prints whether the loaded classes have different hash codes. */
public final class ClassHashProbe {

  static final String DISTINCT = "the classes have distinct hash codes";

  private ClassHashProbe() {}

  public static void premain(String options, Instrumentation instrumentation) {
    Class<?>[] classes = instrumentation.getAllLoadedClasses();
    long distinct = Arrays.stream(classes).mapToInt(Object::hashCode).distinct().count();
    System.out.println(
        distinct > classes.length * 0.99
            ? DISTINCT
            : classes.length + " classes share " + distinct + " hash codes");
  }
}
