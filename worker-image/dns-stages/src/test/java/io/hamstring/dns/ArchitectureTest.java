package io.hamstring.dns;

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

@AnalyzeClasses(packages = "io.hamstring.dns", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest static final ArchTests commonRules = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule stagesKnowNeitherKafkaNorTheWorker =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "org.apache.kafka..",
              "io.hamstring.kafka..",
              "io.hamstring.recovery..",
              "io.hamstring.worker..");

  @ArchTest
  static final ArchRule directions =
      PackageDependencies.in("io.hamstring.dns")
          .allow("format")
          .allow("rules", "format")
          .allow("logserver", "format", "rules")
          .allow("collector", "format", "rules")
          .allow("prefilter", "format", "rules")
          .allow("inspector", "format")
          .allow("detector", "format")
          .allow("alerter", "detector", "format")
          .allow("monitoring", "format")
          .ruleForListedPackages();

  @ArchTest
  static void theRulesFindTheClasses(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(40, "io.hamstring.dns..");
  }
}
