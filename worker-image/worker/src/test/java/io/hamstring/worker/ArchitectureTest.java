package io.hamstring.worker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.hamstring.architecture.CommonRules;
import io.hamstring.architecture.ScannedClasses;

/** The worker is adapters: Kafka is known in one package, and a stage knows bytes only. */
@AnalyzeClasses(
    packages = "io.hamstring.worker",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String WORKER = "io.hamstring.worker";

  @ArchTest static final ArchTests house = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule theWorkerUsesKafkaThroughTheKafkaModule =
      noClasses().should().dependOnClassesThat().resideInAnyPackage("org.apache.kafka..");

  @ArchTest
  static final ArchRule theWorkerKnowsNoBuiltInStage =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.hamstring.dns..",
              "io.hamstring.clickhouse..",
              "io.hamstring.jdbc..",
              "io.hamstring.time..");

  @ArchTest
  static final ArchRule aStageKnowsNothingOfItsWorker =
      noClasses()
          .that()
          .resideInAPackage(WORKER + ".stage..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(WORKER, "io.hamstring.kafka..", WORKER + ".http..");

  @ArchTest
  static void theRulesSawTheWorker(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(5, WORKER + ".stage..");
  }
}
