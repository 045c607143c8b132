package io.hamstring.bench.throughput;

import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.throughput.ChainSettings.Tuning;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The six stages in their order, with their settings. */
enum ChainStage {
  LOGSERVER(StageType.LOGSERVER),
  COLLECTOR(StageType.COLLECTOR),
  PREFILTER(StageType.PREFILTER),
  INSPECTOR(StageType.INSPECTOR),
  DETECTOR(StageType.DETECTOR),
  ALERTER(StageType.ALERTER);

  private final StageType type;

  ChainStage(StageType type) {
    this.type = type;
  }

  String id() {
    return type.name().toLowerCase(Locale.ROOT);
  }

  /** The consumer group of a topic; each topic has one. */
  static String group(String topic) {
    return "group-of-" + topic;
  }

  /** The settings of a worker between two topics. */
  WorkerSettings settings(String servers, String in, String out, ChainSettings chain) {
    var collector = new HashMap<String, Object>(Map.of("batchTimeout", chain.batchTimeout()));
    if (chain.tuning() != Tuning.DEFAULT) {
      collector.put("lookBackLines", 0);
    }
    var reader = this == ALERTER ? StageType.CUSTOM : values()[ordinal() + 1].type;
    return StageSettings.of(
        servers,
        new Stage(
            id(),
            type,
            id(),
            group(in),
            List.of(in),
            List.of(new Output(out, reader)),
            null,
            1,
            OnPoison.DEFAULT,
            this == COLLECTOR ? collector : Map.of(),
            false),
        new Audit(true, null),
        chain.tuning() == Tuning.SAMPLE ? Map.of("compression.type", "lz4") : Map.of());
  }
}
