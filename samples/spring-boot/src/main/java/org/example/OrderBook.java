package org.example;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** An ordinary Spring service, which requires no deduplication logic. */
@Service
class OrderBook {

  private final OrderRepository orders;
  private final TotalRepository totals;

  OrderBook(OrderRepository orders, TotalRepository totals) {
    this.orders = orders;
    this.totals = totals;
  }

  @Transactional
  void add(Order order) {
    orders.save(new BookedOrder(order));
    var total =
        totals
            .findByCustomer(order.customer())
            .orElseGet(() -> totals.save(new Total(order.customer())));
    total.add(order.cents());
  }
}
