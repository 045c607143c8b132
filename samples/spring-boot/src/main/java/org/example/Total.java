package org.example;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** The running total of a customer's orders. */
@Entity
@Table(name = "totals")
class Total {

  @Id private String customer;
  private long cents;

  /**
   * Null until the first insert, so that Spring Data inserts a new entity instead of overwriting an
   * existing row.
   */
  @Version private Long version;

  protected Total() {}

  Total(String customer) {
    this.customer = customer;
  }

  void add(long amount) {
    cents += amount;
  }
}
