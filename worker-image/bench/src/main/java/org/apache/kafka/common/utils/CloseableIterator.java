package org.apache.kafka.common.utils;

import java.io.Closeable;
import java.util.Iterator;

/**
 * Replaces an internal interface that kafka-clients has moved, because parallel-consumer still
 * implements it in this package. This lets parallel-consumer use the same kafka-clients version as
 * all other candidates.
 */
public interface CloseableIterator<T> extends Iterator<T>, Closeable {

  @Override
  void close();
}
