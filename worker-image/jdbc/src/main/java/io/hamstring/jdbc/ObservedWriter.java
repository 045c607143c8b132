package io.hamstring.jdbc;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordObserver;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.internal.StageInitializer;
import java.sql.Connection;
import java.util.List;

/** Passes each record of a {@link JdbcRecordWriter} through the stage's {@link RecordObserver}. */
final class ObservedWriter implements JdbcRecordWriter, StageInitializer.Adapter {

  private final JdbcRecordWriter writer;
  private RecordObserver observer = RecordObserver.NONE;

  ObservedWriter(JdbcRecordWriter writer) {
    this.writer = writer;
  }

  /** Whether a writer merely loops over the records, so that a batch can end after any record. */
  static boolean takesSingleRecords(JdbcBatchWriter writer) {
    if (writer instanceof ObservedWriter observed) {
      return observed.observer != RecordObserver.NONE || takesSingleRecords(observed.writer);
    }
    Class<?> type = writer.getClass();
    if (type.getName().contains("$$SpringCGLIB$$")) {
      // Inspect the bean's own class, because its Spring proxy overrides all methods.
      type = type.getSuperclass();
    }
    try {
      var method = type.getMethod("writeBatch", List.class, Connection.class);
      return method.getDeclaringClass() == JdbcRecordWriter.class;
    } catch (NoSuchMethodException withoutReflection) {
      return false;
    }
  }

  @Override
  public void init(StageContext context) {
    init(context, LookupTables.NONE);
  }

  @Override
  public void init(StageContext context, LookupTables tables) {
    observer = context.observer();
    StageInitializer.init(writer, context, tables);
  }

  @Override
  public void writeBatch(List<? extends InputRecord> records, Connection connection)
      throws Exception {
    if (observer == RecordObserver.NONE) {
      writer.writeBatch(records, connection);
    } else {
      JdbcRecordWriter.super.writeBatch(records, connection);
    }
  }

  @Override
  public void write(InputRecord record, Connection connection) throws Exception {
    observer.observe(record, _ -> writer.write(record, connection));
  }

  @Override
  public void close() {
    writer.close();
  }
}
