package io.hamstring.formats;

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
    packages = "io.hamstring.formats",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String CODECS = "io.hamstring.formats.codec";

  @ArchTest static final ArchTests COMMON_RULES = ArchTests.in(CommonRules.class);

  /** These tests have the libraries on their class path, but a worker does not. */
  @ArchTest
  static final ArchRule ONLY_THE_CODECS_USE_THE_ISOLATED_LIBRARIES =
      noClasses()
          .that()
          .resideOutsideOfPackage(CODECS)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              CODECS, "org.apache.avro..", "com.google..", "com.squareup..", "com.networknt..");

  @ArchTest
  static void theRulesFindTheClasses(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(10, CODECS);
  }
}
