package io.hamstring.contract;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.hamstring.architecture.CommonRules;
import io.hamstring.architecture.PackageDependencies;
import io.hamstring.architecture.ScannedClasses;
import io.hamstring.architecture.SideEffectRules;

/**
 * The contract between worker and operator contains values only. It depends on simple JDK types and
 * on itself.
 */
@AnalyzeClasses(
    packages = "io.hamstring.contract",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String CONTRACT = "io.hamstring.contract..";

  @ArchTest static final ArchTests commonRules = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule usesNoClockRandomOrEnvironment =
      SideEffectRules.usesNoClockRandomOrEnvironment(CONTRACT);

  @ArchTest
  static final ArchRule doesNoInputOrOutput = SideEffectRules.doesNoInputOrOutput(CONTRACT);

  @ArchTest static final ArchRule hasOnlyFinalFields = SideEffectRules.hasOnlyFinalFields(CONTRACT);

  @ArchTest
  static final ArchRule dependsOnSimpleJdkTypesOnly =
      classes()
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java.lang..",
              "java.math",
              "java.nio.charset",
              "java.security",
              "java.time..",
              "java.util",
              "java.util.function",
              "java.util.regex",
              "java.util.stream",
              CONTRACT);

  @ArchTest
  static final ArchRule packageDependencies =
      PackageDependencies.in("io.hamstring.contract")
          .allow("")
          .allow("names", "")
          .allow("offsets", "records")
          .allow("records")
          .allow("report", "", "records")
          .allow("settings", "", "names", "records")
          .rule();

  @ArchTest
  static void theRulesFindTheClasses(JavaClasses classes) {
    new ScannedClasses(classes)
        .haveAtLeast(4, "io.hamstring.contract")
        .haveAtLeast(5, "io.hamstring.contract.names")
        .haveAtLeast(3, "io.hamstring.contract.records")
        .haveAtLeast(8, "io.hamstring.contract.report")
        .haveAtLeast(10, "io.hamstring.contract.settings");
  }
}
