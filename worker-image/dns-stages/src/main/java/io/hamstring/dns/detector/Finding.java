package io.hamstring.dns.detector;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.support.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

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
    List<String> uids) {

  public static final String FIELD = "finding";

  public static final int MAX_TEXTS = 50;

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
        uids);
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
                  texts(json.path("uids"))))
          : Optional.empty();
    } catch (DateTimeException | IllegalArgumentException otherFormat) {
      return Optional.empty();
    }
  }

  /** The value of the alert's field. The client and the detector are fields of the alert. */
  JsonNode toJson() {
    return Json.object()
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
  }

  private static List<String> texts(JsonNode array) {
    var texts = new ArrayList<String>();
    array.forEach(text -> texts.add(text.asText()));
    return texts;
  }
}
