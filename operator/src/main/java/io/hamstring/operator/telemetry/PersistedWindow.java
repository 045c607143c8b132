package io.hamstring.operator.telemetry;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hamstring.operator.telemetry.LastOffset.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The part of a stage's {@link ObservationWindow} that survives a restart of the operator, in
 * {@code status.memory}.
 *
 * @param noCommitSince since when records have waited and nothing was committed, or null
 * @param losses lost memberships, the oldest first: the pods or ids of the workers with the time
 * @param committedSum sum of the committed offsets while nothing is committed, or null
 * @param unusedSince since when the group has had offsets but no members and no workers, or null
 * @param offsetsId identifies the unused offsets, or null
 * @param stall the partition that has waited longest, or null if none has waited for long
 * @param lossDetails by entry of {@code losses}; earlier releases have stored none
 * @param offsets where the group has had offsets, or null
 * @param expiry what decides whether missing offsets have expired, or null
 * @param needsChangelog whether the stage is known to have a store that no look-back refills
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PersistedWindow(
    Instant noCommitSince,
    List<String> losses,
    Long committedSum,
    Instant unusedSince,
    String offsetsId,
    Stall stall,
    Map<String, LossDetail> lossDetails,
    Offsets offsets,
    Expiry expiry,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean needsChangelog) {

  /** A few incidents in a stage with many workers must not fill the status. */
  private static final int MAX_LOSSES = 100;

  /** The other values of a {@link MembershipLoss}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LossDetail(
      long restart,
      @JsonProperty(required = true) MembershipLoss.Cause cause,
      @JsonProperty(required = true) Instant incident,
      String sidecar,
      String eviction,
      ContainerExit exit) {}

  /** A partition whose records wait, and whose committed offset has not moved since. */
  public record Stall(String topic, int partition, long committed, Instant since) {}

  /**
   * @param id the {@link StageRetention#offsetsId}
   * @param cluster the ID of the Kafka cluster
   * @param sum null while the stage has workers
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Offsets(String id, String cluster, ReachedOffset sum) {}

  /**
   * @param expiredIn null unless offsets are missing that must be set before a worker starts
   * @param deleted whether all offsets were deleted on purpose
   * @param fate why the offsets are missing; null if they have expired, as in earlier releases
   * @param formerOffsets the first few of the missing offsets by partition name, or null
   */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public record Expiry(
      Instant usedAt,
      Duration retention,
      Source expiredIn,
      boolean deleted,
      Fate fate,
      Map<String, Long> formerOffsets) {

    static final Expiry NONE = new Expiry(null, null, null, false, null, null);

    long formerOffset(Partition partition) {
      return formerOffsets == null ? -1 : formerOffsets.getOrDefault(partition.toString(), -1L);
    }
  }

  /**
   * Where offsets were committed.
   *
   * @param id the {@link StageRetention#offsetsId}
   * @param topics a hash of the input topics' IDs; empty if unknown
   */
  public record Source(String id, String cluster, String topics) {

    static Source of(StageObservation poll) {
      return new Source(
          poll.retention().offsetsId(),
          poll.origins().clusterId(),
          ReachedOffset.hashOf(poll.origins().topicIds().values().stream()));
    }

    /** Whether another cluster responds at the same address. */
    boolean isReplacedBy(Source now) {
      return now.id.equals(id) && cluster != null && !cluster.equals(now.cluster);
    }

    boolean matches(Source now) {
      return now.id.equals(id) && (topics == null || topics.isEmpty() || topics.equals(now.topics));
    }
  }

  public static final PersistedWindow EMPTY = new PersistedWindow(null, List.of(), null);

  public PersistedWindow {
    losses = losses == null ? List.of() : losses;
    lossDetails = lossDetails == null ? Map.of() : lossDetails;
  }

  public PersistedWindow(Instant noCommitSince, List<String> losses, Long committedSum) {
    this(noCommitSince, losses, committedSum, null, null, null, null, null, null, false);
  }

  /** Whether there is nothing to remember. */
  @JsonIgnore
  public boolean isEmpty() {
    return noCommitSince == null
        && losses.isEmpty()
        && unusedSince == null
        && stall == null
        && offsets == null
        && expiry == null
        && !needsChangelog;
  }

  Expiry expiryOrNone() {
    return Objects.requireNonNullElse(expiry, Expiry.NONE);
  }

  /** Where the group has had offsets, or null. */
  Source source() {
    if (expiryOrNone().expiredIn() != null || offsets == null) {
      return expiryOrNone().expiredIn();
    }
    return new Source(
        offsets.id(), offsets.cluster(), offsets.sum() == null ? "" : offsets.sum().topicId());
  }

  /**
   * What is known of each partition's offset in case the first poll after a restart misses it. Only
   * the sum was stored, so a partition that was added meanwhile is treated like the others.
   */
  Map<Partition, LastOffset> offsetsMissingIn(StageObservation poll) {
    var now = Source.of(poll);
    long found =
        poll.partitions().values().stream()
            .mapToLong(partition -> partition.committed().value())
            .filter(offset -> offset >= 0)
            .reduce(Long::sum)
            .orElse(-1);
    var since = found < 0 && now.id().equals(offsetsId) ? unusedSince : null;
    var fate = fateIn(now, found);
    var missing = new HashMap<Partition, LastOffset>();
    for (var partition : poll.partitions().keySet()) {
      var topicId = poll.origins().topicIds().getOrDefault(partition.topic(), "");
      long offset = expiryOrNone().formerOffset(partition);
      missing.put(partition, new LastOffset(offset, null, topicId, 0, since, fate, poll.at()));
    }
    return missing;
  }

  private Fate fateIn(Source now, long found) {
    if (expiryOrNone().deleted() || source() == null) {
      return Fate.DELETED;
    }
    if (source().isReplacedBy(now)) {
      return Fate.CLUSTER_REPLACED;
    }
    if (!source().matches(now)) {
      return Fate.DELETED;
    }
    if (expiryOrNone().expiredIn() != null) {
      return Objects.requireNonNullElse(expiryOrNone().fate(), Fate.EXPIRED);
    }
    return found < (offsets.sum() == null ? 0 : offsets.sum().offset())
        ? Fate.PRESENT
        : Fate.DELETED;
  }

  /** The same with the losses of the latest incidents only. */
  public PersistedWindow withLosses(int most) {
    var all = readLosses();
    var incidents = MembershipLoss.onePerIncident(all);
    var latest = incidents.subList(Math.max(0, incidents.size() - most), incidents.size());
    var kept =
        all.stream().filter(loss -> !loss.incident().isBefore(latest.get(0).incident())).toList();
    return with(kept.size() > MAX_LOSSES ? latest : kept);
  }

  PersistedWindow with(List<MembershipLoss> others) {
    var details = new LinkedHashMap<String, LossDetail>();
    others.forEach(
        loss ->
            details.put(
                loss.toText(),
                new LossDetail(
                    loss.restart(),
                    loss.cause(),
                    loss.incident(),
                    loss.sidecar(),
                    loss.eviction(),
                    loss.exit())));
    return new PersistedWindow(
        noCommitSince,
        List.copyOf(details.keySet()),
        committedSum,
        unusedSince,
        offsetsId,
        stall,
        details,
        offsets,
        expiry,
        needsChangelog);
  }

  List<MembershipLoss> readLosses() {
    return losses.stream()
        .flatMap(text -> MembershipLoss.parse(text, lossDetails.get(text)).stream())
        .toList();
  }
}
