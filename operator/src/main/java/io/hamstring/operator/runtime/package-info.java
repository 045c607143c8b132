/**
 * Infrastructure shared by all features: threads, work queues, indexes, the HTTP server and health
 * checks. Start with {@code TaskThread} for the threading model, and {@code ErrorBoundary} for
 * fault isolation between pipelines.
 */
package io.hamstring.operator.runtime;
