package org.example;

/** The JSON value of a record in the {@code orders} topic. */
record Order(long id, String customer, long cents) {}
