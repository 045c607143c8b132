package io.hamstring.jdbc;

/** The standard dialect, in a database that needs only the JDK. */
class H2SinkTest extends SqlStageContract {

  @Override
  TestDatabase emptyDatabase() {
    return TestDatabase.inMemory();
  }
}
