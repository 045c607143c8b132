package io.hamstring.operator.stage.runtime;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.Verdict;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.stage.DiscardCounts;
import io.hamstring.operator.stage.RecordFailures;
import io.hamstring.operator.stage.RolloutHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Converts a {@link RolloutHistory} to and from JSON. A {@code Tolerance} is stored as the number
 * {@code recordsPerFailure}, and is omitted if it is unknown. The verdicts {@code PENDING} and
 * {@code INCONCLUSIVE} are both stored as {@code OPEN}.
 */
public final class HistoryJson {

  private static final ObjectMapper JSON =
      Mappers.acrossReleases()
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
          .withConfigOverride(
              Tolerance.class,
              type ->
                  type.setIncludeAsProperty(
                      JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, null)))
          .propertyNamingStrategy(new StoredNames())
          .addMixIn(RecordFailures.class, FlatCounts.class)
          .addMixIn(Baseline.class, OmittedIfUnused.class)
          .addMixIn(RolloutHistory.Failure.class, OmittedIfUnused.class)
          .addModule(
              new SimpleModule()
                  .addSerializer(Tolerance.class, new ToleranceWriter())
                  .addDeserializer(Tolerance.class, new ToleranceReader())
                  .addSerializer(Verdict.class, new VerdictWriter())
                  .addDeserializer(Verdict.class, new VerdictReader()))
          .build();

  private HistoryJson() {}

  public static String write(RolloutHistory history) {
    try {
      return JSON.writeValueAsString(history);
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException("these values can always be written", impossible);
    }
  }

  /** Parses a stored history; empty if the text is corrupt. */
  public static Optional<RolloutHistory> read(String text) {
    try {
      return Optional.ofNullable(JSON.readValue(text, RolloutHistory.class));
    } catch (JsonProcessingException notOurs) {
      return Optional.empty();
    }
  }

  private static final class StoredNames extends PropertyNamingStrategies.NamingBase {

    private static final long serialVersionUID = 1;

    @Override
    public String translate(String name) {
      return name.equals("tolerance") ? "recordsPerFailure" : name;
    }
  }

  private interface FlatCounts {

    @JsonUnwrapped
    DiscardCounts counts();
  }

  /** Keeps a history that an earlier release has stored unchanged, which saves a write. */
  private interface OmittedIfUnused {

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    SortedSet<String> undecided();

    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean isRejection();
  }

  private static final class VerdictWriter extends JsonSerializer<Verdict> {

    @Override
    public void serialize(Verdict value, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeString(
          switch (value) {
            case CONFIRMED, EXCUSED -> value.name();
            case PENDING, INCONCLUSIVE, UNAVAILABLE -> "OPEN";
          });
    }
  }

  /**
   * Reads {@code OPEN} as inconclusive. {@link RecordFailures} restores a pending verdict from its
   * pending records.
   */
  private static final class VerdictReader extends JsonDeserializer<Verdict> {

    @Override
    public Verdict deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return switch (json.getText()) {
        case "CONFIRMED" -> Verdict.CONFIRMED;
        case "EXCUSED" -> Verdict.EXCUSED;
        default -> Verdict.INCONCLUSIVE;
      };
    }
  }

  private static final class ToleranceWriter extends JsonSerializer<Tolerance> {

    @Override
    public boolean isEmpty(SerializerProvider provider, Tolerance value) {
      return value instanceof Tolerance.Unknown;
    }

    @Override
    public void serialize(Tolerance value, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeNumber(value.recordsPerFailure());
    }
  }

  private static final class ToleranceReader extends JsonDeserializer<Tolerance> {

    @Override
    public Tolerance deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      return Tolerance.ofRecordsPerFailure(json.getLongValue());
    }

    @Override
    public Tolerance getNullValue(DeserializationContext context) {
      return new Tolerance.Unknown();
    }
  }
}
