package org.example;

/** A record of the topic {@code orders}, which has it as JSON. */
record Order(long id, String customer, long cents) {}
