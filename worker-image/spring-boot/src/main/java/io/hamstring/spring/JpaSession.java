package io.hamstring.spring;

import java.util.Optional;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.util.ReflectionUtils;

/** The session of JPA in a sink's transaction. Only an application with JPA can load this class. */
final class JpaSession {

  private JpaSession() {}

  /**
   * Detaches all entities, unless Hibernate needs them at the commit: it would silently drop the
   * optimistic lock of a detached one.
   *
   * @param holder an {@link EntityManagerHolder}
   */
  static void clear(Object holder) {
    var entities = ((EntityManagerHolder) holder).getEntityManager();
    var hasCommitActions =
        call(entities.getDelegate(), "getActionQueue")
            .flatMap(queue -> call(queue, "hasBeforeTransactionActions"));
    if (!hasCommitActions.equals(Optional.of(true))) {
      entities.clear();
    }
  }

  /** Empty with another provider than Hibernate. */
  private static Optional<Object> call(Object target, String name) {
    return Optional.ofNullable(ReflectionUtils.findMethod(target.getClass(), name))
        .map(method -> ReflectionUtils.invokeMethod(method, target));
  }
}
