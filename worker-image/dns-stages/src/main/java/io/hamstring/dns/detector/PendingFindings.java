package io.hamstring.dns.detector;

import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects the suspicious time windows of one value in the state store while a record is processed.
 * Overlapping windows are merged into one finding. That finding lists the names of the newest
 * window, and covers the time span of all merged windows.
 */
final class PendingFindings {

  private final List<Episode> episodes = new ArrayList<>();

  /**
   * Adds the suspicious window from {@code first} to {@code end}.
   *
   * @param newNames the hashes of the window's names that no earlier window has reported
   * @param detection describes the window; called only if no newer window is merged with this one
   */
  void add(
      long first, long end, double score, List<Integer> newNames, Supplier<Detection> detection) {
    var episode =
        episodes.stream()
            .filter(existing -> first <= existing.end && end >= existing.first)
            .findFirst()
            .orElseGet(this::newEpisode);
    if (end >= episode.end) {
      episode.end = end;
      episode.newest = detection;
    }
    episode.first = Math.min(episode.first, first);
    episode.score = Math.max(episode.score, score);
    episode.newNames.addAll(newNames);
  }

  private Episode newEpisode() {
    var episode = new Episode();
    episodes.add(episode);
    return episode;
  }

  List<Detection> detections() {
    return episodes.stream().map(Episode::detection).toList();
  }

  private static final class Episode {

    private final Set<Integer> newNames = new LinkedHashSet<>();
    private long first = Long.MAX_VALUE;
    private long end = Long.MIN_VALUE;
    private double score;
    private Supplier<Detection> newest;

    Detection detection() {
      var detection = newest.get();
      var finding = detection.finding().extended(DnsQuery.instant(first), score, newNames);
      return new Detection(finding, detection.items());
    }
  }
}
