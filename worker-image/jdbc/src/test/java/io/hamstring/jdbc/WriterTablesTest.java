package io.hamstring.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class WriterTablesTest {

  @Test
  void aWriterReceivesTheLookupTablesOfItsSink() {
    var received = new ArrayList<LookupTables>();
    var writer =
        new JdbcRecordWriter() {
          @Override
          public void init(StageContext context, LookupTables tables) {
            received.add(tables);
          }

          @Override
          public void write(InputRecord record, Connection connection) {}
        };
    var tables = LookupTables.of(List.of(new LookupTableStore("merchants")));
    var context = new StageContext("test", List.of(), Map.of());
    var unconnected = new PGSimpleDataSource();
    JdbcSink.ofRecords(unconnected, writer).init(context, tables);
    JdbcSink.ofRecords(unconnected, writer).withTransactionPerRecord().init(context, tables);
    JdbcSink.ofBatches(unconnected, writer).init(context, tables);
    assertThat(received).containsExactly(tables, tables, tables);
  }
}
