package io.hamstring.time;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.hamstring.architecture.CommonRules;
import io.hamstring.architecture.ScannedClasses;

@AnalyzeClasses(
    packages = "io.hamstring.time",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest static final ArchTests COMMON_RULES = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule STAGES_KNOW_NEITHER_KAFKA_NOR_THE_WORKER =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "org.apache.kafka..",
              "io.hamstring.kafka..",
              "io.hamstring.recovery..",
              "io.hamstring.worker..");

  @ArchTest
  static void theRulesFindTheClasses(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(5, "io.hamstring.time..");
  }
}
