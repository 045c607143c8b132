package io.hamstring.operator;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures;
import io.hamstring.architecture.CommonRules;
import io.hamstring.architecture.PackageDependencies;
import io.hamstring.architecture.ScannedClasses;
import io.hamstring.architecture.SideEffectRules;
import java.util.stream.Stream;

/**
 * Checks the direction of dependencies, and that packages with decisions do not use threads, clocks
 * or clients.
 */
@AnalyzeClasses(
    packages = "io.hamstring.operator",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String OPERATOR = "io.hamstring.operator";
  private static final String[] PURE = {
    OPERATOR + ".spec",
    OPERATOR + ".desired",
    OPERATOR + ".stage",
    OPERATOR + ".telemetry",
    OPERATOR + ".message",
    OPERATOR + ".symptom",
    OPERATOR + ".condition",
    OPERATOR + ".autoscaler",
    OPERATOR + ".standby",
    OPERATOR + ".replay",
    OPERATOR + ".continuity",
    OPERATOR + ".convert"
  };

  @ArchTest static final ArchTests house = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule asksForNothing = SideEffectRules.usesNoClockRandomOrEnvironment(PURE);

  @ArchTest static final ArchRule touchesNothing = SideEffectRules.doesNoInputOrOutput(PURE);

  /** A layer may use those below it. The converter and its reader are another module. */
  @ArchTest
  static final ArchRule layers =
      Architectures.layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("wiring")
          .definedBy(packages("controller", "webhook", "statuspage"))
          .layer("reporting")
          .definedBy(packages("status"))
          .layer("features")
          .definedBy(
              packages(
                  "validation",
                  "stage",
                  "replay",
                  "continuity",
                  "autoscaler",
                  "fencing",
                  "standby",
                  "symptom",
                  "condition"))
          .layer("gateways")
          .definedBy(packages("resources", "kafka", "polling", "runtime"))
          .layer("model")
          .definedBy(packages("spec", "desired", "telemetry", "message"))
          .whereLayer("reporting")
          .mayOnlyAccessLayers("features", "gateways", "model")
          .whereLayer("features")
          .mayOnlyAccessLayers("gateways", "model")
          .whereLayer("gateways")
          .mayOnlyAccessLayers("model")
          .whereLayer("model")
          .mayNotAccessAnyLayer()
          .ensureAllClassesAreContainedInArchitectureIgnoring(
              OPERATOR, OPERATOR + ".convert", OPERATOR + ".yaml");

  /** Features meet only through values of the model. */
  @ArchTest
  static final ArchRule featuresStandSideBySide =
      PackageDependencies.in(OPERATOR)
          .allow("validation", "spec", "telemetry", "resources", "runtime")
          .allow("stage", "spec", "desired", "telemetry", "message")
          .allow("stage.runtime", "stage", "spec", "desired", "telemetry", "resources")
          .allow("replay", "spec", "desired", "telemetry", "message")
          .allow("replay.runtime", "replay", "spec", "telemetry", "kafka", "resources")
          .allow("continuity", "spec", "telemetry")
          .allow("continuity.runtime", "continuity", "spec", "telemetry", "kafka")
          .allow("autoscaler", "spec", "telemetry")
          .allow("autoscaler.runtime", "autoscaler", "spec", "resources")
          .allow("symptom", "spec", "telemetry", "message")
          .allow("condition", "symptom", "spec", "desired", "telemetry", "message")
          .allow("fencing", "spec", "telemetry")
          .allow(
              "fencing.runtime",
              "fencing",
              "spec",
              "telemetry",
              "kafka",
              "polling",
              "resources",
              "runtime")
          .allow("standby", "fencing", "spec", "telemetry")
          .allow(
              "standby.runtime",
              "standby",
              "fencing",
              "spec",
              "telemetry",
              "polling",
              "resources",
              "runtime")
          .ruleForListedPackages();

  private static String[] packages(String... names) {
    return Stream.of(names).map(name -> OPERATOR + "." + name + "..").toArray(String[]::new);
  }

  @ArchTest
  static final ArchRule onlyTheRootKnowsTheController =
      noClasses()
          .that()
          .resideOutsideOfPackages(OPERATOR, OPERATOR + ".controller")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(OPERATOR + ".controller");

  @ArchTest
  static final ArchRule whatIsDesiredIsMadeOfTheSpecAlone =
      classes()
          .that()
          .resideInAPackage(OPERATOR + ".desired..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "javax.crypto..",
              "com.fasterxml.jackson..",
              "io.fabric8.kubernetes.api..",
              "io.hamstring.api..",
              "io.hamstring.contract..",
              OPERATOR + ".spec..",
              OPERATOR + ".desired..")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule whatIsJudgedKnowsNeitherKafkaNorKubernetes =
      noClasses()
          .that()
          .resideInAnyPackage(
              OPERATOR + ".telemetry", OPERATOR + ".symptom", OPERATOR + ".condition")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.apache.kafka..", "io.fabric8..", "io.javaoperatorsdk..")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule fewCallTheApiServer =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.fabric8.kubernetes.client..", "io.javaoperatorsdk..")
          .allowEmptyShould(true);

  /** {@code KafkaClientSettingsValidator} uses Kafka's own list of settings. */
  @ArchTest
  static final ArchRule fewCallKafka =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              OPERATOR + ".polling..",
              OPERATOR + ".fencing..",
              OPERATOR + ".kafka..",
              OPERATOR + ".replay.runtime")
          .and()
          .doNotHaveFullyQualifiedName(OPERATOR + ".spec.KafkaClientSettingsValidator")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.kafka.clients..")
          .allowEmptyShould(true);

  /** Kafka keeps only the packages in its Javadoc compatible between releases. */
  @ArchTest
  static final ArchRule onePackageUsesTheInternalsOfKafka =
      noClasses()
          .that()
          .resideOutsideOfPackage(OPERATOR + ".kafka.internals")
          .should()
          .dependOnClassesThat(
              resideInAPackage("org.apache.kafka..")
                  .and(
                      resideOutsideOfPackages(
                          "org.apache.kafka.clients.admin",
                          "org.apache.kafka.clients.consumer",
                          "org.apache.kafka.clients.producer",
                          "org.apache.kafka.common",
                          "org.apache.kafka.common.config",
                          "org.apache.kafka.common.errors")));

  /** The status page only displays a wait's reason. */
  @ArchTest
  static final ArchRule rulesSelectProblemsByCode =
      noClasses()
          .that()
          .resideOutsideOfPackages(OPERATOR + ".statuspage..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*\\.(FailureKind|WorkerReport\\$WaitReason|WorkerProblem\\$Kind)");

  @ArchTest
  static final ArchRule nobodyReadsOrWritesRecords =
      noClasses()
          .should()
          .dependOnClassesThat()
          .haveNameMatching("org\\.apache\\.kafka\\.clients\\..*\\.Kafka(Consumer|Producer)")
          .allowEmptyShould(true);

  @ArchTest
  static void theRulesSawTheOperator(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(10, OPERATOR + ".spec");
  }
}
