package io.hamstring.bench.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.dns.detector.NameModel;
import io.hamstring.traffic.DomainNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A small version of {@link DetectionMain}, with families that the model was not trained on. */
class DetectionTest {

  private static final NameModel MODEL = NameModel.load();

  private final DetectionMain clients = new DetectionMain();

  @ParameterizedTest
  @ValueSource(ints = {1, 30, 120})
  void infectedAndTunnellingClientsAreReportedForAnyLengthOfBatches(int seconds) throws Exception {
    var families =
        DomainNames.load().families().keySet().stream().filter(DomainNames::isHeldOut).toList();
    var length = Duration.ofSeconds(seconds);

    var infected = DetectionMain.run(MODEL, length, clients.infected(families, 50, 3), 5);
    var tunnels = DetectionMain.run(MODEL, length, clients.tunnels(1), 2);

    assertThat(families).hasSizeGreaterThan(4);
    assertThat(DetectionMain.total(infected).share()).as("%s", infected).isGreaterThan(0.95);
    assertThat(DetectionMain.total(tunnels).share()).as("%s", tunnels).isGreaterThan(0.9);
  }

  @Test
  void mostClientsThatAskForFewGeneratedNamesAreReported() throws Exception {
    var families =
        DomainNames.load().families().keySet().stream().filter(DomainNames::isHeldOut).toList();

    var infected =
        DetectionMain.run(MODEL, Duration.ofSeconds(30), clients.infected(families, 8, 5), 5);

    assertThat(DetectionMain.total(infected).share()).as("%s", infected).isGreaterThan(0.7);
  }

  @ParameterizedTest
  @EnumSource(names = {"SORTED", "SIX_PARTITIONS", "TWO_SENSORS"})
  void quietTunnelsAreReportedAndTheirLookalikesAreNot(Arrival arrival) throws Exception {
    var length = Duration.ofSeconds(30);

    var tunnels = DetectionMain.run(MODEL, length, clients.quietTunnels(false, 1), 8, arrival);
    var benign = DetectionMain.run(MODEL, length, clients.lookalikes(false, 12), 8, arrival);

    assertThat(DetectionMain.total(tunnels).share()).as("%s", tunnels).isGreaterThan(0.9);
    assertThat(DetectionMain.total(benign).reported()).as("%s", benign).isZero();
  }

  @Test
  void clientsWithoutMalwareAreNotReported() throws Exception {
    var benign = DetectionMain.run(MODEL, Duration.ofSeconds(30), clients.benignClients(48), 10);

    assertThat(DetectionMain.total(benign).reported()).as("%s", benign).isZero();
  }
}
