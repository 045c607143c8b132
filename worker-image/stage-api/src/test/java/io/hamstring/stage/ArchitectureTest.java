package io.hamstring.stage;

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

/** The API for custom stages depends on the JDK only, so that a stage needs no other library. */
@AnalyzeClasses(
    packages = "io.hamstring.stage",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String STAGE = "io.hamstring.stage..";

  @ArchTest static final ArchTests commonRules = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule theStorageEngineKnowsNoStage =
      PackageDependencies.in("io.hamstring.stage")
          .allow("internal.storage")
          .allow("internal", "", "internal.storage")
          .allow("", "internal", "internal.storage")
          .rule();

  @ArchTest
  static final ArchRule usesNoClockRandomOrEnvironment =
      SideEffectRules.usesNoClockRandomOrEnvironment(STAGE);

  @ArchTest static final ArchRule doesNoInputOrOutput = SideEffectRules.doesNoInputOrOutput(STAGE);

  @ArchTest
  static final ArchRule dependsOnTheJdkOnly =
      classes().should().onlyDependOnClassesThat().resideInAnyPackage("java..", STAGE);

  @ArchTest
  static void theRulesFindTheClasses(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(10, STAGE);
  }
}
