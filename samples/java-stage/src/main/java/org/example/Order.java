package org.example;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;

/** An order, parsed from the JSON value of a Kafka record. */
record Order(String id, String customer, long cents) {

  private static final Gson GSON = new Gson();

  /**
   * Reads an order from JSON.
   *
   * @throws JsonParseException if the text is not a complete order
   */
  static Order parse(String json) {
    var order = GSON.fromJson(json, Order.class);
    if (order == null || order.id == null || order.customer == null || order.cents <= 0) {
      throw new JsonParseException("an order needs id, customer and cents above 0");
    }
    return order;
  }
}
