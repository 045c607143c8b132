package io.hamstring.recovery;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.hamstring.architecture.CommonRules;
import io.hamstring.architecture.PackageDependencies;
import io.hamstring.architecture.ScannedClasses;
import io.hamstring.architecture.SideEffectRules;
import java.util.Set;

/**
 * The recovery core depends on the JDK, the contract and the stage API. Clocks, random numbers and
 * threads are passed in; only {@code runtime} creates them.
 */
@AnalyzeClasses(
    packages = "io.hamstring.recovery",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String RECOVERY = "io.hamstring.recovery";
  private static final String[] ALL_BUT_RUNTIME = {
    RECOVERY + ".client..",
    RECOVERY + ".commit..",
    RECOVERY + ".context..",
    RECOVERY + ".lookup..",
    RECOVERY + ".loop..",
    RECOVERY + ".membership..",
    RECOVERY + ".partition..",
    RECOVERY + ".plan..",
    RECOVERY + ".failure..",
    RECOVERY + ".state..",
    RECOVERY + ".time.."
  };

  @ArchTest static final ArchTests commonRules = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule usesNoClockRandomOrEnvironment =
      SideEffectRules.usesNoClockRandomOrEnvironment(ALL_BUT_RUNTIME);

  @ArchTest
  static final ArchRule doesNoInputOrOutput = SideEffectRules.doesNoInputOrOutput(ALL_BUT_RUNTIME);

  /** {@code Transition} is a copy of the state that exists during one call. */
  @ArchTest
  static final ArchRule valuesHaveOnlyFinalFields =
      SideEffectRules.hasOnlyFinalFieldsExcept(
          Set.of(RECOVERY + ".plan.RecoveryCore$Transition"), RECOVERY + ".plan..");

  @ArchTest
  static final ArchRule dependsOnJdkContractAndStageApiOnly =
      classes()
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..", "io.hamstring.contract..", "io.hamstring.stage..", RECOVERY + "..");

  @ArchTest
  static final ArchRule packageDependencies =
      PackageDependencies.in(RECOVERY)
          .allow("client")
          .allow("plan")
          .allow("processing")
          .allow("context", "client", "plan")
          .allow("partition", "client", "context")
          .allow("commit", "client", "context", "partition", "plan")
          .allow("failure", "client", "commit", "context", "partition")
          .allow("membership", "client", "commit", "context", "partition", "plan")
          .allow(
              "loop",
              "client",
              "commit",
              "context",
              "lookup",
              "membership",
              "partition",
              "plan",
              "failure",
              "state",
              "time")
          .allow("state", "client", "commit", "context", "partition")
          .allow("lookup", "client", "context", "partition", "plan", "state")
          .allow("time", "client", "context", "partition")
          .allow("runtime", "client", "context", "plan")
          .rule();

  /** A decorator would inherit a default method instead of forwarding the call. */
  @ArchTest
  static final ArchRule clientInterfacesHaveNoDefaultMethods =
      methods()
          .that()
          .areDeclaredInClassesThat()
          .resideInAPackage(RECOVERY + ".client")
          .and()
          .areDeclaredInClassesThat()
          .areInterfaces()
          .and()
          .areNotStatic()
          .should()
          .haveModifier(JavaModifier.ABSTRACT);

  @ArchTest
  static void theRulesFindTheClasses(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(10, RECOVERY + ".client");
  }
}
