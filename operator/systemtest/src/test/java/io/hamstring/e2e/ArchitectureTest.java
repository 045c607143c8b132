package io.hamstring.e2e;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.hamstring.architecture.CommonRules;
import io.hamstring.architecture.PackageDependencies;
import io.hamstring.architecture.ScannedClasses;

/**
 * Checks the dependencies between all modules. Only this module has all of them on its class path.
 */
@AnalyzeClasses(
    packages = "io.hamstring",
    importOptions = {ImportOption.DoNotIncludeTests.class, WithoutTestJars.class})
class ArchitectureTest {

  @ArchTest static final ArchTests commonRules = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule modulesDependInOneDirection =
      PackageDependencies.in("io.hamstring")
          .allow("api")
          .allow("contract")
          .allow("stage")
          .allow("recovery", "contract", "stage")
          .allow("aws")
          .allow("broker")
          .allow("kafka", "contract", "recovery", "stage")
          .allow("support", "contract", "stage")
          .allow("traffic")
          .allow("dns", "contract", "stage", "support")
          .allow("clickhouse", "contract", "stage", "support")
          .allow("time", "contract", "stage", "support")
          .allow("jdbc", "contract", "stage", "support")
          .allow("formats", "contract", "stage", "support")
          .allow("worker", "contract", "formats", "kafka", "recovery", "stage", "support")
          // The operator checks the settings of built-in stages through their providers.
          .allow("operator", "api", "contract", "support")
          .allow(
              "cli",
              "api",
              "broker",
              "contract",
              "dns",
              "formats",
              "kafka",
              "operator",
              "recovery",
              "stage",
              "support",
              "time",
              "traffic",
              "worker")
          .allow(
              "e2e",
              "api",
              "broker",
              "cli",
              "contract",
              "dns",
              "operator",
              "stage",
              "support",
              "time",
              "traffic")
          .rule();

  /** Kafka's server classes are only available in the broker's process. */
  @ArchTest
  static final ArchRule onlyTheBrokerProcessUsesBrokerClasses =
      noClasses()
          .that()
          .haveNameNotMatching("io\\.hamstring\\.broker\\.BrokerMain(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "kafka..", "org.apache.kafka.server..", "org.apache.kafka.metadata..");

  @ArchTest
  static void allModulesAreScanned(JavaClasses classes) {
    new ScannedClasses(classes)
        .haveAtLeast(25, "io.hamstring.api..")
        .haveAtLeast(40, "io.hamstring.contract..")
        .haveAtLeast(10, "io.hamstring.stage")
        .haveAtLeast(40, "io.hamstring.recovery..")
        .haveAtLeast(2, "io.hamstring.broker..")
        .haveAtLeast(10, "io.hamstring.kafka..")
        .haveAtLeast(15, "io.hamstring.worker..")
        .haveAtLeast(40, "io.hamstring.dns..")
        .haveAtLeast(5, "io.hamstring.clickhouse..")
        .haveAtLeast(5, "io.hamstring.time..")
        .haveAtLeast(10, "io.hamstring.jdbc..")
        .haveAtLeast(10, "io.hamstring.operator..")
        .haveAtLeast(30, "io.hamstring.cli..");
  }
}
