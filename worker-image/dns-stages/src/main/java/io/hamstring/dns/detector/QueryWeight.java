package io.hamstring.dns.detector;

/**
 * How strongly a query indicates a tunnel.
 *
 * @param weight in characters of encoded data
 * @param content what the query transports; the same content counts once in five minutes
 * @param polls whether its answer can carry data, so that it can keep an idle tunnel open
 */
record QueryWeight(int weight, String content, boolean polls) {}
