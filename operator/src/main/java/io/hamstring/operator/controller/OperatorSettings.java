package io.hamstring.operator.controller;

import io.hamstring.contract.DurationFormat;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.webhook.WebhookSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Settings of the operator.
 *
 * @param namespaces namespaces to watch; empty for all
 * @param timeScale shortens debounce times in tests and demonstrations
 * @param httpServer address of the health and metrics endpoints; port 0 selects a free port
 * @param leaseHolder identifies this operator in the lease of the leader; empty if there is no
 *     leader election
 * @param namespace namespace of the lease and of the operator's own Secrets
 * @param statusPagePort loopback port of the status page, 0 for any free port; empty to disable it
 * @param disruptionBudgets whether each stage gets a PodDisruptionBudget
 */
public record OperatorSettings(
    Set<String> namespaces,
    WorkerImage workerImage,
    Duration pollInterval,
    TimeScale timeScale,
    InetSocketAddress httpServer,
    String leaseHolder,
    WebhookSettings webhook,
    String namespace,
    OptionalInt statusPagePort,
    PipelinePolicy policy,
    boolean disruptionBudgets) {

  public static final Duration DEFAULT_POLL_INTERVAL = Duration.ofSeconds(5);

  public OperatorSettings {
    namespaces = Set.copyOf(namespaces);
    if (pollInterval.compareTo(Duration.ofMillis(100)) < 0) {
      throw new IllegalArgumentException(
          "pollInterval must be at least 100ms, was " + pollInterval.toMillis() + "ms");
    }
  }

  /**
   * Reads the settings from environment variables.
   *
   * @throws IllegalArgumentException with all problems in one message
   */
  public static OperatorSettings of(Map<String, String> variables) {
    var reader = new VariableReader(variables, new ArrayList<>());
    var image = reader.text("HAMSTRING_WORKER_IMAGE", "");
    var address = reader.text("HAMSTRING_HTTP_ADDRESS", "0.0.0.0");
    var namespace = reader.text("HAMSTRING_POD_NAMESPACE", "");
    var pod = reader.text("HAMSTRING_POD_NAME", "");
    var isElected = reader.isOn("HAMSTRING_LEADER_ELECTION", "on");
    var clusterAssignsUser = reader.isOn("HAMSTRING_OPENSHIFT", "off");
    var hasBudgets = reader.isOn("HAMSTRING_WORKER_DISRUPTION_BUDGETS", "on");
    var hasWebhook = reader.isOn("HAMSTRING_WEBHOOK", "off");
    reader.check(!image.isEmpty(), "HAMSTRING_WORKER_IMAGE is required: set the worker image");
    reader.check(
        !isElected || !namespace.isEmpty() && !pod.isEmpty(),
        "HAMSTRING_LEADER_ELECTION requires HAMSTRING_POD_NAMESPACE and HAMSTRING_POD_NAME;"
            + " set both, or disable leader election");
    reader.check(
        !hasWebhook || !namespace.isEmpty(),
        "HAMSTRING_WEBHOOK requires HAMSTRING_POD_NAMESPACE; set it, or disable the webhook");
    var interval =
        reader.parsed("HAMSTRING_POLL_INTERVAL", DurationFormat::parse, DEFAULT_POLL_INTERVAL);
    var port = reader.port("HAMSTRING_HTTP_PORT", 8080);
    var webhookPort = reader.port("HAMSTRING_WEBHOOK_PORT", 9443);
    var statusPagePort = reader.port("HAMSTRING_STATUS_PAGE_PORT", -1);
    if (!reader.problems().isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", reader.problems()));
    }
    var webhookName = "hamstring-operator-webhook";
    return new OperatorSettings(
        Set.copyOf(reader.list("HAMSTRING_WATCH_NAMESPACES")),
        new WorkerImage(
            image,
            reader.text("HAMSTRING_WORKER_IMAGE_PULL_POLICY", null),
            reader.list("HAMSTRING_WORKER_IMAGE_PULL_SECRETS"),
            clusterAssignsUser),
        interval,
        TimeScale.REAL_TIME,
        new InetSocketAddress(address, port),
        isElected ? pod : "",
        hasWebhook
            ? new WebhookSettings(
                address,
                webhookPort,
                namespace,
                reader.text("HAMSTRING_WEBHOOK_SERVICE", webhookName),
                reader.text("HAMSTRING_WEBHOOK_SECRET", webhookName),
                reader.text("HAMSTRING_WEBHOOK_CONFIGURATION", webhookName))
            : WebhookSettings.OFF,
        namespace.isEmpty() ? "default" : namespace,
        statusPagePort < 0 ? OptionalInt.empty() : OptionalInt.of(statusPagePort),
        PipelinePolicy.of(variables),
        hasBudgets);
  }

  private record VariableReader(Map<String, String> variables, List<String> problems) {

    /** A blank variable counts as missing. */
    String text(String name, String otherwise) {
      var text = variables.getOrDefault(name, "").strip();
      return text.isEmpty() ? otherwise : text;
    }

    List<String> list(String name) {
      return Stream.of(text(name, "").split("\\s*,\\s*"))
          .filter(item -> !item.isEmpty())
          .distinct()
          .toList();
    }

    boolean isOn(String name, String otherwise) {
      var choice = text(name, otherwise);
      check(choice.matches("on|off"), name + " must be on or off, was '" + choice + "'");
      return !choice.equals("off");
    }

    int port(String name, int otherwise) {
      return parsed(
          name,
          text -> {
            if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535) {
              throw new IllegalArgumentException(
                  "must be a port from 0 to 65535, was '" + text + "'");
            }
            return Integer.parseInt(text);
          },
          otherwise);
    }

    <T> T parsed(String name, Function<String, T> parser, T otherwise) {
      var text = text(name, null);
      try {
        return text == null ? otherwise : parser.apply(text);
      } catch (IllegalArgumentException refused) {
        problems.add(name + ": " + refused.getMessage());
        return otherwise;
      }
    }

    void check(boolean isValid, String problem) {
      if (!isValid) {
        problems.add(problem);
      }
    }
  }

  /**
   * Settings for an operator inside another program: all namespaces, no leader election, HTTP and
   * the status page on free loopback ports.
   */
  public static OperatorSettings embedded(WorkerImage workerImage) {
    return new OperatorSettings(
        Set.of(),
        workerImage,
        DEFAULT_POLL_INTERVAL,
        TimeScale.REAL_TIME,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        "",
        WebhookSettings.OFF,
        "default",
        OptionalInt.of(0),
        PipelinePolicy.NONE,
        /* disruptionBudgets= */ true);
  }

  public OperatorSettings with(Duration otherPollInterval, TimeScale otherTimeScale) {
    return new OperatorSettings(
        namespaces,
        workerImage,
        otherPollInterval,
        otherTimeScale,
        httpServer,
        leaseHolder,
        webhook,
        namespace,
        statusPagePort,
        policy,
        disruptionBudgets);
  }
}
