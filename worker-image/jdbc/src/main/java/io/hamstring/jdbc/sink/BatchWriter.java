package io.hamstring.jdbc.sink;

import io.hamstring.stage.InputRecord;
import java.sql.Connection;
import java.util.List;

/** The user's code, which writes records of one partition within the sink's transaction. */
@FunctionalInterface
public interface BatchWriter {

  void writeBatch(List<? extends InputRecord> records, Connection connection) throws Exception;
}
