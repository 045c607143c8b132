package io.hamstring.dns.detector;

import io.hamstring.dns.detector.DetectorOutputWriter.Detection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects the suspicious windows of one stored value while a record is processed. Overlapping
 * windows are merged into one finding, which lists the names of the newest window and covers the
 * time span of all.
 */
final class PendingFindings {

  private final List<Episode> episodes = new ArrayList<>();

  /**
   * Adds a window.
   *
   * @param newNames the hashes of its names that no earlier window has reported
   * @param detection describes the window; it is called only if the window stays the newest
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
