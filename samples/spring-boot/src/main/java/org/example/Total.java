package org.example;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** What a customer has ordered so far. */
@Entity
@Table(name = "totals")
class Total {

  @Id private String customer;
  private long cents;

  /** It is null until the row exists, so Spring Data never overwrites a row with a new total. */
  @Version private Long version;

  protected Total() {}

  Total(String customer) {
    this.customer = customer;
  }

  void add(long amount) {
    cents += amount;
  }
}
