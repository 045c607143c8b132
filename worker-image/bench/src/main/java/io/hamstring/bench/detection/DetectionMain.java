package io.hamstring.bench.detection;

import io.hamstring.bench.training.NameModelTraining;
import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.detector.NameModel;
import io.hamstring.traffic.BenignBehaviors;
import io.hamstring.traffic.ClientBehavior;
import io.hamstring.traffic.DomainNames;
import io.hamstring.traffic.LookalikeBehaviors;
import io.hamstring.traffic.MalwareBehaviors;
import io.hamstring.traffic.TunnelBehaviors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Measures how many infected, tunnelling and benign clients the built-in detectors report. Each
 * malware family is measured with a model that was not trained on it. {@code detection.sh} lists
 * the arguments.
 */
public final class DetectionMain {

  private static final int GROUPS = 4;
  private static final int BENIGN_CLIENTS = 1_000;
  private static final Duration BATCH = Duration.ofSeconds(30);

  private final DomainNames names = DomainNames.load();
  private boolean missedGoals;

  private final BenignBehaviors benign = new BenignBehaviors(names);

  public static void main(String[] arguments) throws Exception {
    var values = List.of(arguments).subList(1, arguments.length);
    var main = new DetectionMain();
    switch (arguments[0]) {
      case "log" -> reportLog(Path.of(values.get(0)));
      case "tunnels" -> main.measureTunnels(values.contains("held-out"));
      case "order" -> main.measureOrder();
      case "size" ->
          main.measureSize(values.isEmpty() ? 1_000_000 : Integer.parseInt(values.get(0)));
      default -> {
        for (var seconds : values.isEmpty() ? List.of("30") : values) {
          System.out.println("Batches of " + seconds + " s");
          main.measure(Duration.ofSeconds(Long.parseLong(seconds)));
        }
      }
    }
    System.exit(main.missedGoals ? 1 : 0);
  }

  /** Prints the share of rejected lines and the latest finding about each client. */
  private static void reportLog(Path file) throws Exception {
    var measurement = new DetectionMeasurement(NameModel.load(), Duration.ofSeconds(30));
    var latest = new TreeMap<String, Finding>();
    for (var finding : measurement.findings(DetectionMeasurement.read(file))) {
      latest.put(finding.client() + " " + finding.domains().get(0), finding);
    }
    System.out.printf("%.2f %% of the lines were rejected%n", 100 * measurement.rejectedShare());
    System.out.println(latest.size() + " findings");
    latest.values().forEach(System.out::println);
  }

  private void measure(Duration batchLength) throws Exception {
    var many = new TreeMap<String, Result>();
    var few = new TreeMap<String, Result>();
    for (int group = 0; group < GROUPS; group++) {
      int heldOut = group;
      Predicate<String> isHeldOut = name -> Math.floorMod(name.hashCode() / 7, GROUPS) == heldOut;
      var model = new NameModel(NameModelTraining.train(names, isHeldOut));
      var families = names.families().keySet().stream().filter(isHeldOut).toList();
      add(run(model, batchLength, infected(families, 50, 10), 5), many);
      add(run(model, batchLength, infected(families, 8, 10), 5), few);
    }
    print("infected, 50 names or more", many, 0.95, 1);
    print("infected, 8 to 12 names", few, 0.8, 1);
    var model = NameModel.load();
    print("tunnels", run(model, batchLength, tunnels(20), 10), 0.9, 1);
    print("benign", run(model, batchLength, benignClients(BENIGN_CLIENTS), 60), 0, 0.002);
  }

  private void measureTunnels(boolean heldOut) throws Exception {
    var model = NameModel.load();
    var kinds = new TreeMap<String, Map<String, Result>>();
    run(model, BATCH, quietTunnels(heldOut, 20), 30)
        .forEach(
            (id, result) -> {
              var parts = id.split(": ", 2);
              kinds.computeIfAbsent(parts[0], kind -> new TreeMap<>()).put(parts[1], result);
            });
    kinds.forEach((kind, results) -> print(kind, results, 0.9, 1));
    print("benign", run(model, BATCH, lookalikes(heldOut, BENIGN_CLIENTS), 60), 0, 0.002);
  }

  /** The share of reported clients must be about the same for each order of arrival. */
  private void measureOrder() throws Exception {
    var families = names.families().keySet().stream().filter(DomainNames::isHeldOut).toList();
    compareOrders("infected, 50 names", () -> infected(families, 50, 20), 5);
    compareOrders("infected, 8 to 12 names", () -> infected(families, 8, 60), 5);
    compareOrders("tunnels", () -> tunnels(10), 10);
    compareOrders("quiet tunnels", () -> quietTunnels(true, 10), 30);
    compareOrders("benign", () -> benignClients(200), 30);
    compareOrders("benign lookalikes", () -> lookalikes(true, 100), 30);
  }

  private void compareOrders(String title, Supplier<List<ClientBehavior>> clients, int minutes)
      throws Exception {
    var model = NameModel.load();
    var results = new EnumMap<Arrival, Result>(Arrival.class);
    for (var arrival : Arrival.values()) {
      results.put(arrival, total(run(model, BATCH, clients.get(), minutes, arrival)));
    }
    for (var arrival : List.of(Arrival.SIX_PARTITIONS, Arrival.TWO_SENSORS)) {
      missedGoals |=
          Math.abs(results.get(arrival).share() - results.get(Arrival.SORTED).share()) > 0.03;
    }
    System.out.printf("%-28s %s%n", title, results);
  }

  private void measureSize(int clients) throws Exception {
    var outcome = new LargeNetwork(names).measure(clients);
    missedGoals |= outcome.tunnels().share() < 0.9;
    System.out.println("Among " + clients + " clients in one partition: " + outcome);
  }

  private static void add(Map<String, Result> results, Map<String, Result> sum) {
    results.forEach((id, result) -> sum.merge(id, result, Result::plus));
  }

  /** Clients that browse and ask for at least this many generated names within five minutes. */
  List<ClientBehavior> infected(List<String> families, int least, int perFamily) {
    var random = new Random(7);
    var clients = new ArrayList<ClientBehavior>();
    for (var family : families) {
      var runs = names.families().get(family).stream().filter(run -> run.size() >= least).toList();
      for (int i = 0; i < perFamily && !runs.isEmpty(); i++) {
        var run = runs.get(random.nextInt(runs.size()));
        int count = Math.min(run.size(), least + random.nextInt(least / 2 + 1));
        int start = random.nextInt(run.size() - count + 1);
        var response = i % 5 == 3 ? "SERVFAIL" : i % 5 == 4 ? "" : "NXDOMAIN";
        clients.add(
            MalwareBehaviors.infected(
                    family, run.subList(start, start + count), count / 4.0, response)
                .with(benign.browsing(random)));
      }
    }
    return clients;
  }

  List<ClientBehavior> tunnels(int perTool) {
    var random = new Random(8);
    var sites = names.heldOutSites();
    var clients = new ArrayList<ClientBehavior>();
    for (int i = 0; i < perTool; i++) {
      var domain = (i % 2 == 0 ? "t." : "") + sites.get(random.nextInt(sites.size()));
      for (var tunnel : MalwareBehaviors.tunnels(domain, random)) {
        clients.add(tunnel.with(benign.browsing(random)));
      }
    }
    return clients;
  }

  /** Tunnels whose names carry little data, each below a domain of its own. */
  List<ClientBehavior> quietTunnels(boolean heldOut, int perVariant) {
    var random = new Random(heldOut ? 70_010 : 10);
    var sites = names.heldOutSites();
    var clients = new ArrayList<ClientBehavior>();
    for (int i = 0; i < perVariant; i++) {
      int variants = 1;
      for (int variant = 0; variant < variants; variant++) {
        var domain = (i % 2 == 0 ? "t." : "") + sites.get(random.nextInt(sites.size()));
        var tools = new TunnelBehaviors(domain, random);
        var tunnels = heldOut ? tools.heldOut() : tools.forTuning();
        variants = tunnels.size();
        clients.add(tunnels.get(variant).with(benign.browsing(random)));
      }
    }
    return clients;
  }

  /** Clients that browse and run software which resembles a tunnel. */
  List<ClientBehavior> lookalikes(boolean heldOut, int count) {
    var random = new Random(heldOut ? 70_011 : 11);
    var sites = names.heldOutSites();
    var clients = new ArrayList<ClientBehavior>();
    for (int i = 0; i < count; i++) {
      var software = new LookalikeBehaviors(sites, random);
      var variants = heldOut ? software.heldOut() : software.forTuning();
      clients.add(variants.get(i % variants.size()).with(benign.browsing(random)));
    }
    return clients;
  }

  List<ClientBehavior> benignClients(int count) {
    var random = new Random(9);
    var clients = new ArrayList<ClientBehavior>();
    while (clients.size() < count) {
      clients.addAll(benign.all(random));
    }
    return clients.subList(0, count);
  }

  /** The results by the id of the behavior. */
  static Map<String, Result> run(
      NameModel model, Duration batchLength, List<ClientBehavior> clients, int minutes)
      throws Exception {
    return run(model, batchLength, clients, minutes, Arrival.SORTED);
  }

  static Map<String, Result> run(
      NameModel model,
      Duration batchLength,
      List<ClientBehavior> clients,
      int minutes,
      Arrival arrival)
      throws Exception {
    var findings =
        new DetectionMeasurement(model, batchLength)
            .findings(clients, Duration.ofMinutes(minutes), arrival, 1);
    var results = new TreeMap<String, Result>();
    for (int i = 0; i < clients.size(); i++) {
      results.merge(
          clients.get(i).id(), new Result(1, findings.containsKey(i) ? 1 : 0), Result::plus);
    }
    return results;
  }

  static Result total(Map<String, Result> results) {
    return results.values().stream().reduce(new Result(0, 0), Result::plus);
  }

  /** Prints the results; the share of reported clients should be between two values. */
  private void print(String title, Map<String, Result> results, double least, double most) {
    var total = total(results);
    missedGoals |= total.share() < least || total.share() > most;
    System.out.printf(
        "%-28s %5d of %5d clients reported (%.1f %%)  %s%n",
        title, total.reported, total.clients, 100 * total.share(), results);
  }

  /** How many clients there were, and how many of them the detectors reported. */
  record Result(int clients, int reported) {

    Result plus(Result other) {
      return new Result(clients + other.clients, reported + other.reported);
    }

    double share() {
      return clients == 0 ? 0 : (double) reported / clients;
    }

    @Override
    public String toString() {
      return reported + "/" + clients;
    }
  }
}
