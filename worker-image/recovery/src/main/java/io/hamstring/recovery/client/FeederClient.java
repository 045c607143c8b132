package io.hamstring.recovery.client;

import io.hamstring.contract.settings.Feeder;
import io.hamstring.stage.Partition;
import java.util.Map;

/**
 * Reads how far the stages that feed a lookup table have come. Thread-safe, and connects when it is
 * first used. Failures are thrown as {@link TableUnavailableException}.
 */
public interface FeederClient {

  /**
   * The offsets of a feeder's input.
   *
   * @param committed the group's offsets, or the log start of a partition that has none or only one
   *     of a deleted topic
   */
  record Offsets(Map<Partition, Long> highWatermarks, Map<Partition, Long> committed) {}

  /** Returns high watermarks that are at least as recent as the start of this call. */
  Offsets offsets(Feeder feeder);

  /** Releases all resources, without waiting for running calls. */
  void close();
}
