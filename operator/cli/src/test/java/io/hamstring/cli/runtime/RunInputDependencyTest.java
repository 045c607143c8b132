package io.hamstring.cli.runtime;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The rule against cycles compares packages, so it misses a cycle between these two classes. */
class RunInputDependencyTest {

  @Test
  void inputDoesNotDependOnTheOptionsThatCreateIt() {
    var classes =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackagesOf(RunInput.class);

    noClasses()
        .that(belongToAnyOf(RunInput.class))
        .should()
        .dependOnClassesThat(belongToAnyOf(RunOptions.class))
        .check(classes);
  }
}
