package io.hamstring.e2e.image;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Prints whether some classes that are in every class archive have different hash codes. */
public final class ClassHashProbe {

  static final String DISTINCT = "the classes have distinct hash codes";

  private ClassHashProbe() {}

  public static void main(String[] arguments) {
    List<Class<?>> classes = List.of(String.class, Thread.class, ArrayList.class, HashMap.class);
    var hashCodes = classes.stream().map(Object::hashCode).distinct().toList();
    System.out.println(hashCodes.size() == classes.size() ? DISTINCT : "hash codes: " + hashCodes);
  }
}
