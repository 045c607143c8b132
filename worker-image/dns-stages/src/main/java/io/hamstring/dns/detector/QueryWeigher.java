package io.hamstring.dns.detector;

import io.hamstring.dns.detector.DnsQuery.Response;
import io.hamstring.dns.format.DnsFields;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Weighs how strongly a query indicates a tunnel, based on its name, its record type and its
 * answer. The unit is one character of encoded data.
 */
record QueryWeigher(NameModel model, DomainSet lookupDomains) {

  /**
   * The minimum weight of an encoded name. It lets a tunnel with short names be detected by the
   * many queries that it needs.
   */
  private static final int MIN_ENCODED_WEIGHT = 12;

  /**
   * The weight of a single short label such as 4f1c. It is low because hosts have such names too.
   */
  private static final int SHORT_CODE_WEIGHT = 8;

  // The weight of a record type in {@link #RAW_TYPES}. Like TXT and the {@link #NAME_TYPES}, these
  // types have answers that can carry data.
  private static final int RAW_TYPE_WEIGHT = 40;
  private static final int TEXT_TYPE_WEIGHT = 20;
  private static final int NAME_TYPE_WEIGHT = 10;
  private static final Set<String> RAW_TYPES = Set.of("NULL", "KEY", "PRIVATE");
  private static final Set<String> NAME_TYPES = Set.of("CNAME", "MX", "SRV", "ANY");

  /** Matches private-use record types, which start at 65280. The iodine tunnel uses one of them. */
  private static final Pattern PRIVATE_TYPE = Pattern.compile("TYPE65\\d{3}");

  private static final int LARGE_ANSWER_WEIGHT = 40;

  /**
   * The weight of a large answer from a service such as DKIM. A domain has only a few such records.
   */
  private static final int LARGE_SERVICE_ANSWER_WEIGHT = 10;

  private static final int LARGE_TEXT = 100;

  /**
   * The size in bytes from which the answer to one of the {@link #NAME_TYPES} counts as large. It
   * is higher than {@link #LARGE_TEXT}, because mail servers can have long names.
   */
  private static final int LARGE_NAMES = 160;

  /** The longest random part, in characters, that cloud providers put into a host name. */
  private static final int MAX_CLOUD_RUN = 47;

  /**
   * Matches the {@code key=} at the start of SPF, DKIM, DMARC and ownership records. In Base64, "="
   * occurs only at the end.
   */
  private static final Pattern SETTINGS = Pattern.compile("[A-Za-z_-]{1,40}=[^=]");

  private static final Pattern REGISTRY_LABEL =
      Pattern.compile("\\.(?:svc|pod|service|consul)(?:\\.|$)");

  private static final Pattern GENERIC_DOMAIN = Pattern.compile(".+\\.(com|net|org)");

  /** Weighs a query; empty if it is no evidence of a tunnel. */
  Optional<QueryWeight> weigh(QueriedName name, DnsQuery query) {
    var labels = new DataLabels(name.data(), model);
    var ofName = weighName(name, labels);
    int ofType = weighType(query.recordType());
    if (ofName.weight() == 0 && ofType == 0 || hasSearchSuffix(labels, query)) {
      return Optional.empty();
    }
    var total =
        ofType == 0 || discoversService(name, query)
            ? ofName
            : withAnswer(ofName, ofType, labels, query);
    boolean counts =
        name.scope() != QueriedName.Scope.PRIVATE
            || !labels.hasServiceLabel()
                && (total.polls() || labels.longestRun() >= DataLabels.MAX_HOST_LABEL);
    return counts && total.weight() > 0 ? Optional.of(total) : Optional.empty();
  }

  private static QueryWeight weighName(QueriedName name, DataLabels labels) {
    var data = name.data();
    if (labels.longestLooksEncoded()) {
      return new QueryWeight(Math.max(MIN_ENCODED_WEIGHT, data.length()), data, false);
    }
    var encoded = labels.encoded();
    if (labels.beginsWithShortCode()) {
      return new QueryWeight(
          encoded.isEmpty() ? SHORT_CODE_WEIGHT : Math.max(MIN_ENCODED_WEIGHT, data.length()),
          data,
          false);
    }
    // Queries with the same content count only once. Use only the encoded labels as the content, so
    // that many host names that share one random label count as one query.
    return encoded.isEmpty()
        ? new QueryWeight(0, data, false)
        : new QueryWeight(Math.max(MIN_ENCODED_WEIGHT, data.length()), encoded, false);
  }

  /**
   * Whether the client queries a service registry such as that of Kubernetes or Consul. Its answers
   * list all instances of a service, so they are large and change often.
   */
  private static boolean discoversService(QueriedName name, DnsQuery query) {
    boolean isService = "SRV".equals(query.recordType());
    boolean isInRegistry = REGISTRY_LABEL.matcher(name.text()).find();
    return name.scope() == QueriedName.Scope.PUBLIC
        ? isService && isInRegistry
        : isInRegistry || isService && name.scope() == QueriedName.Scope.PRIVATE;
  }

  /** Whether the record type alone gives a query some weight. */
  static boolean hasWeightedType(DnsQuery query) {
    return weighType(query.recordType()) > 0;
  }

  private static int weighType(String type) {
    if ("TXT".equals(type)) {
      return TEXT_TYPE_WEIGHT;
    }
    if (RAW_TYPES.contains(type)
        || type.startsWith("TYPE") && PRIVATE_TYPE.matcher(type).matches()) {
      return RAW_TYPE_WEIGHT;
    }
    return NAME_TYPES.contains(type) ? NAME_TYPE_WEIGHT : 0;
  }

  private QueryWeight withAnswer(
      QueryWeight ofName, int ofType, DataLabels labels, DnsQuery query) {
    boolean hasNoAnswer =
        query.response() == Response.NOT_FOUND || query.response() == Response.REFUSED;
    if (hasNoAnswer || labels.hasAddress() || containsDomain(labels)) {
      return ofName;
    }
    var answers = DnsFields.answers(query.line());
    boolean isLarge =
        DnsFields.answerBytes(query.line()).orElse(0)
            >= (ofType == NAME_TYPE_WEIGHT ? LARGE_NAMES : LARGE_TEXT);
    if (labels.hasServiceLabel()
        || "SRV".equals(query.recordType()) && ofName.weight() == 0
        || answers.stream().anyMatch(answer -> SETTINGS.matcher(answer).lookingAt())) {
      return isLarge
          ? new QueryWeight(ofName.weight() + LARGE_SERVICE_ANSWER_WEIGHT, query.name(), false)
          : ofName;
    }
    if (isLarge) {
      // Sum the hashes so that order does not matter, because servers shuffle their answers.
      var content = query.name() + answers.stream().mapToInt(String::hashCode).sum();
      return new QueryWeight(ofName.weight() + ofType + LARGE_ANSWER_WEIGHT, content, true);
    }
    return ofType == NAME_TYPE_WEIGHT && ofName.weight() == 0
        ? ofName
        : new QueryWeight(ofName.weight() + ofType, query.name(), true);
  }

  /** Whether a resolver appended the network's search domain to an already complete name. */
  private boolean hasSearchSuffix(DataLabels labels, DnsQuery query) {
    return query.asksForAddress()
        && (query.response() != Response.EXISTS
            || DnsFields.answerBytes(query.line()).orElse(1) == 0)
        && labels.longestRun() <= MAX_CLOUD_RUN
        && containsDomain(labels);
  }

  private boolean containsDomain(DataLabels labels) {
    return labels.innerNames().stream()
        .anyMatch(
            inner ->
                lookupDomains.covers(inner)
                    || GENERIC_DOMAIN.matcher(inner).matches()
                    || RegisteredDomain.of(inner).filter(model::isKnownSite).isPresent());
  }
}
