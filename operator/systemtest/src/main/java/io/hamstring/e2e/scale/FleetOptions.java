package io.hamstring.e2e.scale;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of the fleet benchmark. */
final class FleetOptions {

  @Option(names = "--pipelines", description = "Number of pipelines. Default: 500.")
  int pipelines = 500;

  @Option(names = "--step", description = "Pipelines that are created at once. Default: 100.")
  int step = 100;

  @Option(names = "--tls", description = "Connects to Kafka with TLS.")
  boolean hasTls;

  @Option(names = "--shared-admin", description = "Gives the operator one Kafka user for all.")
  boolean hasSharedAdmin;

  @Option(
      names = "--hold",
      description =
          "Seconds with all pipelines before the restart. Default: 600, which fills the histories.")
  int holdSeconds = 600;

  @Option(names = "--profile", description = "Writes the operator's live objects to this file.")
  Path profile;
}
