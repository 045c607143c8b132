package io.hamstring.dns.detector;

/**
 * How strongly a query indicates a tunnel.
 *
 * @param weight the strength of the evidence, in characters of encoded data
 * @param content the data that the query transports; queries with the same content count once in
 *     five minutes
 * @param polls whether the query's answer can carry data, so that the query can keep an idle tunnel
 *     open
 */
record QueryWeight(int weight, String content, boolean polls) {}
