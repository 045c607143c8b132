package io.hamstring.stage.internal;

import io.hamstring.stage.Initializable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.StageContext;

/** Calls the {@code init} method of a stage. */
public final class StageInitializer {

  /** Marks a Hamstring class that passes each {@code init} method on to the stage that it wraps. */
  public interface Adapter {}

  private StageInitializer() {}

  /**
   * Calls the one {@code init} method that the stage overrides.
   *
   * @throws IllegalArgumentException if it overrides both. One of them may call the other, so
   *     calling both could initialize the stage twice, and calling one could skip the other.
   */
  public static void init(Initializable stage, StageContext context, LookupTables tables) {
    var plain = stage instanceof Adapter ? null : overrider(stage, StageContext.class);
    if (plain != null && overrider(stage, StageContext.class, LookupTables.class) != null) {
      throw new IllegalArgumentException(
          "%s has both init(context) and init(context, tables), but only the second would be called; move the code of %s.init(context) there, and delete that method"
              .formatted(stage.getClass().getName(), plain.getName()));
    }
    stage.init(context, tables);
  }

  /** The class that overrides this {@code init} method, or null. */
  private static Class<?> overrider(Initializable stage, Class<?>... parameters) {
    Class<?> type = stage.getClass();
    while (isGenerated(type)) {
      type = type.getSuperclass();
    }
    if (!Initializable.class.isAssignableFrom(type)) {
      return null;
    }
    try {
      var declaring = type.getMethod("init", parameters).getDeclaringClass();
      return declaring.isInterface() ? null : declaring;
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Whether the class has no class file, like a proxy, which overrides every method. */
  private static boolean isGenerated(Class<?> type) {
    return type != Object.class
        && type.getResource("/" + type.getName().replace('.', '/') + ".class") == null;
  }
}
