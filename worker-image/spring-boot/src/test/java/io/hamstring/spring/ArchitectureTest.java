package io.hamstring.spring;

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
    packages = "io.hamstring.spring",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest static final ArchTests COMMON_RULES = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule THE_STARTER_USES_NO_INTERNALS_OF_THE_CORE =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.hamstring.recovery..", "io.hamstring.worker..");

  @ArchTest
  static void theRulesFindTheClasses(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(5, "io.hamstring.spring..");
  }
}
