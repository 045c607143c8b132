package io.hamstring.operator.spec;

/**
 * The location of a problem in a resource.
 *
 * @param stage the stage that the path is relative to, or null if the path starts at the root
 * @param path such as {@code spec.stages[2].inputs}; empty for the whole resource
 */
public record SpecField(String stage, String path) {

  public static SpecField at(String path) {
    return new SpecField(null, path);
  }

  SpecField item(int index) {
    return new SpecField(stage, path + "[" + index + "]");
  }

  @Override
  public String toString() {
    return stage == null ? path : "stage " + stage + ", " + path;
  }
}
