package io.hamstring.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.jdbc.JdbcRecordWriter;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class SinkTransactionTest {

  private static final String INSERT = "INSERT INTO orders VALUES (?)";

  private final DataSource dataSource =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final JdbcTemplate jdbc = new JdbcTemplate(dataSource);
  private final TransactionTemplate transactional =
      new TransactionTemplate(new JdbcTransactionManager(dataSource));

  @BeforeEach
  void createTable() {
    jdbc.execute("CREATE TABLE orders (name varchar(9) CHECK (name <> 'bad'))");
  }

  @AfterEach
  void theThreadKeepsNothing() {
    assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    assertThat(TransactionSynchronizationManager.isSynchronizationActive()).isFalse();
    assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
  }

  @Test
  void aBadRecordDoublesNoRowOfATemplate() throws Exception {
    assertExact((record, connection) -> jdbc.update(INSERT, record.text()));
  }

  @Test
  void aBadRecordDoublesNoRowOfAClient() throws Exception {
    var client = JdbcClient.create(dataSource);

    assertExact((record, connection) -> client.sql(INSERT).param(record.text()).update());
  }

  @Test
  void aBadRecordDoublesNoRowOfATransactionalMethod() throws Exception {
    assertExact((record, connection) -> insertInTransaction(record.text()));
  }

  @Test
  void listenersLearnOnlyOfCommittedRows() throws Exception {
    var committed = new ArrayList<String>();

    assertExact(
        (record, connection) ->
            transactional.executeWithoutResult(
                status -> {
                  TransactionSynchronizationManager.registerSynchronization(
                      new TransactionSynchronization() {
                        @Override
                        public void afterCommit() {
                          committed.add(record.text() + " " + rows().contains(record.text()));
                          throw new IllegalStateException("it must not fail the batch");
                        }
                      });
                  jdbc.update(INSERT, record.text());
                }));

    assertThat(committed).containsExactly("a true", "b true", "c true");
  }

  @Test
  void aSwallowedRollbackCommitsNothing() {
    assertThatThrownBy(() -> write(this::insertOrIgnore, "bad", "a"))
        .isInstanceOf(UnexpectedRollbackException.class);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aNestedTransactionCanFailAlone() throws Exception {
    transactional.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

    assertThat(write(this::insertOrIgnore, "a", "bad", "b").rejectedRecords()).isEmpty();
    assertThat(rows()).containsExactly("a", "b");
  }

  @Test
  void jpaIsRefusedByNameAndBlamesNoRecord() {
    withJpa(
        (transaction, entities) -> {
          assertRefused(
              (record, connection) ->
                  transaction.executeWithoutResult(status -> entities.persist(new Note())));
          assertRefused((record, connection) -> entities.persist(new Note()));

          transaction.executeWithoutResult(status -> entities.persist(new Note()));
          assertThat(jdbc.queryForObject("SELECT count(*) FROM note", Long.class)).isOne();
        });
  }

  private void withJpa(BiConsumer<TransactionTemplate, EntityManager> test) {
    new ApplicationContextRunner()
        .withBean(DataSource.class, () -> dataSource)
        .withUserConfiguration(Entities.class)
        .withPropertyValues("spring.jpa.hibernate.ddl-auto=create")
        .withConfiguration(
            AutoConfigurations.of(
                HibernateJpaAutoConfiguration.class, HamstringAutoConfiguration.class))
        .run(
            context ->
                test.accept(
                    new TransactionTemplate(context.getBean(PlatformTransactionManager.class)),
                    SharedEntityManagerCreator.createSharedEntityManager(
                        context.getBean(EntityManagerFactory.class))));
  }

  private void assertRefused(JdbcRecordWriter writer) {
    assertThatThrownBy(() -> write(writer, "a"))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("JPA cannot join");
  }

  private void insertOrIgnore(InputRecord record, Connection unused) {
    try {
      insertInTransaction(record.text());
    } catch (DataAccessException ignored) {
      // The application does not want this row.
    }
  }

  private void insertInTransaction(String name) {
    transactional.executeWithoutResult(status -> jdbc.update(INSERT, name));
  }

  private void assertExact(JdbcRecordWriter writer) throws Exception {
    assertThat(write(writer, "a", "b", "bad", "c").rejectedRecords()).hasSize(1);
    assertThat(rows()).containsExactly("a", "b", "c");
  }

  private Result<Void> write(JdbcRecordWriter writer, String... texts) throws Exception {
    try (var sink = JdbcSink.ofRecords(dataSource, writer)) {
      sink.init(new StageContext("shop", List.of(), Map.of()));
      sink.prepare();
      return sink.process(TestRecord.batchOf(texts), null);
    }
  }

  private List<String> rows() {
    return jdbc.queryForList("SELECT name FROM orders ORDER BY name", String.class);
  }

  @AutoConfigurationPackage
  static class Entities {}

  @Entity(name = "Note")
  static class Note {
    @Id long id = 1;
  }
}
