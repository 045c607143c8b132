package org.example;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * A row in the {@code orders} table. The order ID has no unique constraint, because the sink
 * prevents duplicates.
 */
@Entity
@Table(name = "orders")
class BookedOrder {

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  private long orderId;
  private String customer;
  private long cents;

  protected BookedOrder() {}

  BookedOrder(Order order) {
    orderId = order.id();
    customer = order.customer();
    cents = order.cents();
  }
}
