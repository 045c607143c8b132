package io.hamstring.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.GeneralCodingRules.THROW_GENERIC_EXCEPTIONS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Set;

/**
 * Architecture rules for every module. Each module adds its own rules in its {@code
 * ArchitectureTest}.
 */
public final class CommonRules {

  /** Packages that may create threads and use locks. */
  public static final String[] THREADED = {"..runtime..", "..watch..", "..polling.."};

  /** Classes outside these packages that may also do so, with the reason. */
  static final Set<String> EXEMPT_CLASSES =
      Set.of(
          // A program that uses the recovery core as a library has no thread for it.
          "io.hamstring.kafka.ExactlyOnceProcessor",
          // Reconciliations, polls and the deletion change one pipeline from different threads.
          "io.hamstring.operator.controller.PipelineSupervisor",
          // Two pipelines that are reconciled at the same time must not both get a name.
          "io.hamstring.operator.validation.ConflictDetector",
          // Waiting for a process and scanning its children must not block the common pool.
          "io.hamstring.broker.BrokerProcess",
          "io.hamstring.broker.Descendants",
          // A server needs its own threads.
          "io.hamstring.cli.apiserver.LocalApiServer",
          // A kubelet watches each pod on its own threads.
          "io.hamstring.cli.kubelet.LocalKubelet",
          // The output of several threads must not be mixed.
          "io.hamstring.cli.view.ProgressDisplay");

  private static final DescribedPredicate<JavaClass> NOT_EXEMPT =
      describe(
          "are not exempt by name", type -> !EXEMPT_CLASSES.contains(outermost(type).getName()));

  /** A main class with its nested classes. */
  public static final DescribedPredicate<JavaClass> A_MAIN =
      describe(
          "belong to a main class",
          type ->
              type.getPackageName().startsWith("io.hamstring")
                  && (outermost(type).getSimpleName().endsWith("Main")
                      || outermost(type).tryGetMethod("main", String[].class).isPresent()));

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().assignedFrom(exactPackages()).should().beFreeOfCycles();

  /** Using only the class name, to start the program as a process, is allowed. */
  @ArchTest
  static final ArchRule onlyMainsUseMains =
      noClasses()
          .that(DescribedPredicate.not(A_MAIN))
          .should()
          .accessClassesThat(A_MAIN)
          .because("a main class connects the parts of a program, and no part may depend on it");

  @ArchTest
  static final ArchRule onlyMainsUseStandardStreams =
      noClasses().that(DescribedPredicate.not(A_MAIN)).should(ACCESS_STANDARD_STREAMS);

  @ArchTest
  static final ArchRule nothingUsesJavaUtilLogging =
      noClasses().should().dependOnClassesThat().resideInAPackage("java.util.logging..");

  @ArchTest
  static final ArchRule noGenericExceptionsAreThrown = noClasses().should(THROW_GENERIC_EXCEPTIONS);

  @ArchTest
  static final ArchRule onlyRuntimePackagesCreateThreads =
      noClasses()
          .that()
          .resideOutsideOfPackages(THREADED)
          .and(DescribedPredicate.not(A_MAIN))
          .and(NOT_EXEMPT)
          .should()
          .accessTargetWhere(RestrictedCalls.THAT_CREATE_THREADS)
          .because("threads are easier to understand if they are created in few places");

  @ArchTest
  static final ArchRule onlyRuntimePackagesUseLocks =
      methods()
          .that()
          .areDeclaredInClassesThat()
          .resideOutsideOfPackages(THREADED)
          .and()
          .areDeclaredInClassesThat(NOT_EXEMPT)
          .should()
          .notHaveModifier(JavaModifier.SYNCHRONIZED)
          .allowEmptyShould(true);

  private CommonRules() {}

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(CommonRules::outermost).orElse(type);
  }

  /** The stage API and its internal package are one slice, because default methods call it. */
  private static SliceAssignment exactPackages() {
    return new SliceAssignment() {
      @Override
      public SliceIdentifier getIdentifierOf(JavaClass type) {
        return type.getPackageName().startsWith("io.hamstring")
            ? SliceIdentifier.of(
                type.getPackageName().replaceFirst("(?<=^io.hamstring.stage).internal$", ""))
            : SliceIdentifier.ignore();
      }

      @Override
      public String getDescription() {
        return "packages";
      }
    };
  }
}
