package io.hamstring.dns;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.Json;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * The stages with state, each with seeded input that is longer than its look-back and fills its
 * store.
 */
enum StatefulStage {
  INSPECTOR(
      StageType.INSPECTOR,
      Map.of("inspectorClassName", "StreamADInspector", "timeType", "s", "timeRange", 5)),
  DGA_DETECTOR(StageType.DETECTOR, Map.of("maxStateBytes", "40k")),
  TUNNEL_DETECTOR(
      StageType.DETECTOR, Map.of("detectorClassName", "DomainatorDetector", "maxWindows", 60)),
  /** Its findings end after five minutes, which the input passes. */
  DETECTOR_FOR_ALERTER(StageType.DETECTOR, Map.of("maxStateBytes", "60k", "allowedLateness", "0s")),
  ALERTER(
      StageType.ALERTER,
      Map.of("maxOngoingAlerts", 200, "updateInterval", "1m", "quietPeriod", "3m"));

  private static final int RECORDS = 1_500;
  private static final int BUSY_CLIENTS = 25;

  private final StageType type;
  private final Map<String, Object> config;

  StatefulStage(StageType type, Map<String, Object> config) {
    this.type = type;
    this.config = config;
  }

  /** The key and the value of a record. */
  record Input(String key, String value) {}

  StageProcessor<Object> processor(String outputTopic) {
    var reader = this == DETECTOR_FOR_ALERTER ? StageType.ALERTER : StageType.CUSTOM;
    return TestStageSettings.processor(type, config, new Output(outputTopic, reader));
  }

  /** Records of a few busy and many rare clients, slightly out of order; some are invalid. */
  List<Input> input(Random random) {
    var input = new ArrayList<Input>();
    for (int i = 0; i < RECORDS; i++) {
      int number = random.nextInt(random.nextBoolean() ? BUSY_CLIENTS : 2_000);
      // The busy clients change, so that their findings end.
      number += this == DETECTOR_FOR_ALERTER && i > RECORDS / 5 ? BUSY_CLIENTS : 0;
      var client = "10.0." + number / 250 + "." + number % 250;
      int second = i / 3 + random.nextInt(30);
      var value =
          this == ALERTER
              ? finding(client, second, random)
              : TestBatchJson.objects("b" + i, lines(client, second, random));
      input.add(new Input(client, random.nextInt(200) == 0 ? "invalid" : value));
    }
    return input;
  }

  private String[] lines(String client, int second, Random random) {
    var label = new BigInteger(this == TUNNEL_DETECTOR ? 250 : 50, random).toString(32);
    var name =
        this == TUNNEL_DETECTOR ? label + ".t" + client.replace('.', '-') + ".com" : label + ".com";
    int time = this == INSPECTOR ? second % 60 : second;
    return new String[] {
      TestLogLines.line(client, time, name, random.nextInt(3) == 0 ? "NXDOMAIN" : "NOERROR"),
      TestLogLines.line(client, time / 2 + 15, "printer", "NXDOMAIN")
    };
  }

  private static String finding(String client, int second, Random random) {
    var time = Instant.ofEpochMilli(TestRecords.START).plusSeconds(second);
    var alert = Json.object().put("src_ip", client).put("detector_name", "dga");
    alert
        .putObject("finding")
        .put("kind", "generated_domains")
        .put("name_count", random.nextInt(22))
        .put("first_query", time.minusSeconds(30).toString())
        .put("last_query", time.toString());
    return alert.toString();
  }
}
