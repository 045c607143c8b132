package org.example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** An ordinary service. It need not check whether it has seen an order before. */
@Service
class OrderBook {

  private final JdbcTemplate jdbc;

  OrderBook(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  void add(Order order) {
    jdbc.update("INSERT INTO orders VALUES (?, ?, ?)", order.id(), order.customer(), order.cents());
    jdbc.update(
        """
        INSERT INTO totals VALUES (?, ?)
        ON CONFLICT (customer) DO UPDATE SET cents = totals.cents + excluded.cents
        """,
        order.customer(),
        order.cents());
  }
}
