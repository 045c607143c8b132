package io.hamstring.spring;

import java.util.Optional;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.util.ReflectionUtils;

/** The JPA session in a sink's transaction. Only an application with JPA can load this class. */
final class JpaSession {

  private JpaSession() {}

  /**
   * Detaches all entities from the JPA session. Does nothing if Hibernate has actions queued for
   * the commit, because Hibernate would silently skip the optimistic lock check of a detached
   * entity.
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

  /** Calls a Hibernate method by reflection; empty with any other JPA provider. */
  private static Optional<Object> call(Object target, String name) {
    return Optional.ofNullable(ReflectionUtils.findMethod(target.getClass(), name))
        .map(method -> ReflectionUtils.invokeMethod(method, target));
  }
}
