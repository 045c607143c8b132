package io.hamstring.contract.settings;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.TokenSource;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Kafka;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/** Creates random settings from a seed. */
final class RandomSettings {

  private final Random random;

  RandomSettings(long seed) {
    random = new Random(seed);
  }

  WorkerSettings next() {
    return new WorkerSettings(
        name(),
        name(),
        stage(),
        new Kafka(
            name() + ":9092",
            pick(GroupProtocol.values()),
            pick(OffsetReset.values()),
            security(),
            mapOf(this::name),
            mapOf(this::name)),
        timeouts(),
        batch(),
        BatchLimits.NONE,
        new Audit(random.nextBoolean(), maybe(this::name)),
        null);
  }

  private ClientCredentials tokens() {
    return random.nextBoolean()
        ? ClientCredentials.tokenFile("/" + name(), Map.of())
        : ClientCredentials.tokens(
            name(),
            name(),
            new TokenSource(
                "https://" + name(),
                maybe(this::name),
                List.of(name()),
                Map.of("logicalCluster", name())));
  }

  private KafkaSecurity security() {
    var transport = pick(Transport.values());
    var mechanism = pick(Mechanism.values());
    var clientCredentials =
        mechanism == Mechanism.OAUTHBEARER
            ? tokens()
            : mechanism.usesPassword()
                ? ClientCredentials.password(mechanism, name(), name())
                : mechanism == Mechanism.TLS && transport == Transport.TLS
                    ? ClientCredentials.certificate(name(), name())
                    : ClientCredentials.of(mechanism.isSasl() ? mechanism : Mechanism.NONE);
    return new KafkaSecurity(
        transport,
        transport == Transport.TLS ? listOf(0, this::name) : List.of(),
        clientCredentials);
  }

  private Stage stage() {
    return new Stage(
        name(),
        pick(StageType.values()),
        name(),
        name(),
        listOf(1, this::name),
        listOf(0, () -> new Output(name(), pick(StageType.values()))),
        maybe(this::name),
        random.nextInt(1, 1025),
        new OnPoison(
            random.nextInt(1, 1001),
            maybe(this::name),
            pick(OnPoison.Then.values()),
            new OnPoison.Retry(
                Duration.ofMillis(random.nextInt(1, 1000)),
                Duration.ofSeconds(random.nextInt(1, 60)),
                Duration.ofMinutes(random.nextInt(3))),
            random.nextBoolean(),
            random.nextInt(3) * 100),
        mapOf(this::userValue),
        random.nextBoolean(),
        new WorkerSettings.RecordLimits(random.nextInt(3) * 512, random.nextInt(3) * 1_000),
        random.nextBoolean(),
        null,
        new StateMemory(random.nextInt(25, 51)),
        random.nextBoolean(),
        FormatSettings.NONE,
        listOf(
            0,
            () ->
                new LookupTableSettings(
                    name(), name(), random.nextBoolean(), random.nextBoolean())),
        null);
  }

  private BatchSettings batch() {
    return new BatchSettings(
        bounds(),
        mapOf(this::bounds),
        mapOf(this::bounds),
        new GroupCommit(
            random.nextBoolean(),
            random.nextInt(1, Integer.MAX_VALUE),
            random.nextLong(1, Long.MAX_VALUE),
            millis(0),
            Duration.ofMillis(random.nextInt(11) * 100L)));
  }

  private Timeouts timeouts() {
    var transactionApi = millis(1);
    var message = millis(1);
    return new Timeouts(
        transactionApi.plus(millis(1)),
        millis(1),
        message.plus(millis(1)),
        transactionApi,
        message,
        millis(0),
        Duration.ofMillis(random.nextLong(100_000_000)));
  }

  private BatchLimits bounds() {
    return new BatchLimits(
        maybe(() -> random.nextInt(1, Integer.MAX_VALUE)), maybe(() -> millis(0)));
  }

  /** A value that a user may write under {@code config} of a stage. */
  private Object userValue() {
    return switch (random.nextInt(6)) {
      case 0 -> random.nextInt();
      case 1 -> random.nextBoolean();
      case 2 -> random.nextInt(1_000) + 0.5;
      case 3 -> listOf(0, this::name);
      case 4 -> Map.of(name(), name());
      default -> name();
    };
  }

  private Duration millis(int min) {
    return Duration.ofMillis(random.nextInt(min, 1 << random.nextInt(1, 30)));
  }

  private String name() {
    var names =
        new String[] {"a", "dga-detector", "RF-dga_detector", "true", "1.50", "x.y_z", " b"};
    return pick(names) + random.nextInt(1_000);
  }

  private <T> T pick(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private <T> T maybe(Supplier<T> value) {
    return random.nextBoolean() ? value.get() : null;
  }

  private <T> List<T> listOf(int min, Supplier<T> value) {
    var list = new ArrayList<T>();
    for (int size = min + random.nextInt(4); list.size() < size; ) {
      list.add(value.get());
    }
    return list;
  }

  private <T> Map<String, T> mapOf(Supplier<T> value) {
    var map = new LinkedHashMap<String, T>();
    for (int i = random.nextInt(4); i > 0; i--) {
      map.put(name(), value.get());
    }
    return map;
  }
}
