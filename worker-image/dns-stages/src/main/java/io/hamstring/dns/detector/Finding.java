package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import io.hamstring.support.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What a detector knows about one client at this moment. The detector writes it into the field
 * {@value #FIELD} of each alert for the alerter. While the behavior goes on, each new finding
 * replaces the previous one of the same client and detector.
 *
 * @param score how certain the detector is, from 0 to 1
 * @param domains the registered domains, the most telling first; at most {@value #MAX_TEXTS}
 * @param names the queried names, the most telling first; at most {@value #MAX_TEXTS}
 * @param domainCount the number of registered domains; can be greater than the size of the list
 * @param nameLength the mean length of the names, in characters
 * @param uids Zeek's ids of the connections of these names; empty if the log has none
 * @param unlisted the {@link #hash hashes} of what it counts for the first time and does not list,
 *     so that an alerter can count all names of an alert
 */
public record Finding(
    Kind kind,
    String client,
    String detector,
    double score,
    List<String> domains,
    List<String> names,
    int domainCount,
    int nameCount,
    int nameLength,
    Instant firstQuery,
    Instant lastQuery,
    List<String> uids,
    List<Integer> unlisted) {

  public static final String FIELD = "finding";

  public static final int MAX_TEXTS = 50;

  /** The field of a finding that is repeated to say that no more findings follow. */
  static final String ENDED = "ended";

  /** The behavior, with its sub-technique in MITRE ATT&amp;CK. */
  public enum Kind {
    /** It asks for generated domain names that do not exist. */
    GENERATED_DOMAINS("T1568.002", "Dynamic Resolution", "Domain Generation Algorithms"),
    /** It transports data in queried names. */
    TUNNEL("T1071.004", "Application Layer Protocol", "DNS");

    private final String techniqueId;
    private final String parentTechnique;
    private final String technique;

    Kind(String techniqueId, String parentTechnique, String technique) {
      this.techniqueId = techniqueId;
      this.parentTechnique = parentTechnique;
      this.technique = technique;
    }

    public static Kind ofTechnique(String id) {
      return id.equals(TUNNEL.techniqueId) ? TUNNEL : GENERATED_DOMAINS;
    }

    public String techniqueId() {
      return techniqueId;
    }

    public String parentTechnique() {
      return parentTechnique;
    }

    public String technique() {
      return technique;
    }
  }

  public Finding {
    domains = domains.stream().limit(MAX_TEXTS).toList();
    names = names.stream().limit(MAX_TEXTS).toList();
    uids = uids.stream().filter(uid -> !uid.isEmpty()).distinct().limit(MAX_TEXTS).toList();
  }

  public Finding with(List<String> someDomains, List<String> someNames) {
    return new Finding(
        kind,
        client,
        detector,
        score,
        someDomains,
        someNames,
        domainCount - (domains.size() - someDomains.size()),
        nameCount - (names.size() - someNames.size()),
        nameLength,
        firstQuery,
        lastQuery,
        uids,
        unlisted);
  }

  /** The finding with the same counts and shorter lists, for a state store. */
  public Finding shortened(int maxNames, int maxOthers) {
    return new Finding(
        kind,
        client,
        detector,
        score,
        domains.stream().limit(maxOthers).toList(),
        names.stream().limit(maxNames).toList(),
        domainCount,
        nameCount,
        nameLength,
        firstQuery,
        lastQuery,
        uids.stream().limit(maxOthers).toList(),
        List.of());
  }

  /** The finding about a longer time, with all names of it. */
  public Finding withTotals(List<String> allDomains, int total, Instant first, Instant last) {
    return new Finding(
        kind,
        client,
        detector,
        score,
        allDomains,
        names,
        kind == Kind.TUNNEL ? Math.max(domainCount, allDomains.size()) : total,
        total,
        nameLength,
        first,
        last,
        uids,
        unlisted);
  }

  /**
   * The finding together with earlier windows.
   *
   * @param newNames the hashes of the names of all windows that no earlier finding has counted
   */
  Finding extended(Instant first, double highestScore, Set<Integer> newNames) {
    var listed = Set.copyOf(listedHashes());
    int count = Math.max(nameCount, newNames.size());
    return new Finding(
        kind,
        client,
        detector,
        highestScore,
        domains,
        names,
        kind == Kind.TUNNEL ? domainCount : count,
        count,
        nameLength,
        first,
        lastQuery,
        uids,
        newNames.stream().filter(hash -> !listed.contains(hash)).toList());
  }

  /** The hashes of what it counts and lists: the names of a tunnel, or else the domains. */
  public List<Integer> listedHashes() {
    return (kind == Kind.TUNNEL ? names : domains).stream().map(Finding::hash).toList();
  }

  /** The hash of a name in any letter case. It is stored and written, so it must not change. */
  static int hash(String name) {
    var text = RegisteredDomain.withoutDots(name).toLowerCase(Locale.ROOT);
    return Hashing.murmur3_32_fixed().hashUnencodedChars(text).asInt();
  }

  /** Whether the alert only repeats the last finding, to say that the behavior has ended. */
  public static boolean hasEnded(JsonNode alert) {
    return alert.path(FIELD).path(ENDED).asBoolean();
  }

  /** Reads the finding of an alert; empty if another program wrote the alert. */
  public static Optional<Finding> of(JsonNode alert) {
    var json = alert.path(FIELD);
    try {
      return json.isObject()
          ? Optional.of(
              new Finding(
                  Kind.valueOf(json.path("kind").asText().toUpperCase(Locale.ROOT)),
                  alert.path("src_ip").asText(),
                  alert.path("detector_name").asText(),
                  json.path("score").asDouble(),
                  texts(json.path("domains")),
                  texts(json.path("names")),
                  json.path("domain_count").asInt(),
                  json.path("name_count").asInt(),
                  json.path("name_length").asInt(),
                  Instant.parse(json.path("first_query").asText()),
                  Instant.parse(json.path("last_query").asText()),
                  texts(json.path("uids")),
                  json.path("unlisted").valueStream().map(JsonNode::asInt).toList()))
          : Optional.empty();
    } catch (DateTimeException | IllegalArgumentException otherFormat) {
      return Optional.empty();
    }
  }

  /** The value of the alert's field. The client and the detector are fields of the alert. */
  ObjectNode toJson() {
    var json =
        Json.object()
            .put("kind", kind.name().toLowerCase(Locale.ROOT))
            .put("score", score)
            .putPOJO("domains", domains)
            .putPOJO("names", names)
            .put("domain_count", domainCount)
            .put("name_count", nameCount)
            .put("name_length", nameLength)
            .put("first_query", firstQuery.toString())
            .put("last_query", lastQuery.toString())
            .putPOJO("uids", uids);
    return unlisted.isEmpty() ? json : json.putPOJO("unlisted", unlisted);
  }

  /** Reads a stored finding. */
  public static Finding read(ValueReader in) {
    return new Finding(
        Kind.valueOf(in.getText()),
        in.getText(),
        in.getText(),
        in.getDouble(),
        in.getList(ValueReader::getText),
        in.getList(ValueReader::getText),
        in.getInt(),
        in.getInt(),
        in.getInt(),
        in.getInstant(),
        in.getInstant(),
        in.getList(ValueReader::getText),
        List.of());
  }

  /** Stores all but {@link #unlisted}. */
  public void writeTo(ValueWriter out) {
    out.putText(kind.name()).putText(client).putText(detector).putDouble(score);
    out.putTexts(domains).putTexts(names).putInt(domainCount).putInt(nameCount).putInt(nameLength);
    out.putInstant(firstQuery).putInstant(lastQuery).putTexts(uids);
  }

  private static List<String> texts(JsonNode array) {
    var texts = new ArrayList<String>();
    array.forEach(text -> texts.add(text.asText()));
    return texts;
  }
}
