package org.apache.kafka.common.utils;

import java.io.Closeable;
import java.util.Iterator;

/**
 * An internal interface that kafka-clients has moved, and that parallel-consumer still implements.
 * With it, parallel-consumer runs on the same clients as all other candidates.
 */
public interface CloseableIterator<T> extends Iterator<T>, Closeable {

  @Override
  void close();
}
