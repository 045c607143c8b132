package io.hamstring.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.springframework.transaction.annotation.Transactional;

/** A service with everyday JPA: a tenant and a user in a thread-local, a version, and a query. */
class Accounts {

  static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "default");
  static final String TABLE =
      "CREATE TABLE account (id bigint PRIMARY KEY, tenant varchar(20) DEFAULT 'default', editor varchar(20), balance bigint DEFAULT 0, version bigint DEFAULT 0);";

  @PersistenceContext private EntityManager entities;

  @Transactional
  void open(long id) {
    var account = new Account();
    account.id = id;
    entities.persist(account);
  }

  @Transactional
  void addOne(long id, Runnable afterReading) {
    entities.find(Account.class, id).balance++;
    afterReading.run();
  }

  @Transactional
  void addTwoByQuery(long id) {
    entities
        .createQuery("UPDATE Account SET balance = balance + 2 WHERE id = ?1")
        .setParameter(1, id)
        .executeUpdate();
  }

  @Entity(name = "Account")
  static class Account {
    @Id long id;
    @TenantId String tenant;
    @Version long version;
    String editor;
    long balance;

    /** Spring Data sets {@code @LastModifiedBy} in this callback. */
    @PreUpdate
    void audit() {
      editor = TENANT.get();
    }
  }

  /** Hibernate asks it when a transaction begins. */
  public static class Tenants implements CurrentTenantIdentifierResolver<String> {
    @Override
    public String resolveCurrentTenantIdentifier() {
      return TENANT.get();
    }

    @Override
    public boolean validateExistingCurrentSessions() {
      return false;
    }
  }
}
