package io.hamstring.kafka;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.hamstring.architecture.CommonRules;
import io.hamstring.architecture.ScannedClasses;
import io.hamstring.kafka.internals.BrokerConnection;
import java.util.Set;

@AnalyzeClasses(
    packages = "io.hamstring.kafka",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest static final ArchTests house = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule onlyThreeClassesUseKafkaErrors =
      noClasses()
          .that(
              not(
                  belongTo(
                      KafkaErrorClassifier.class, AuthorizationHints.class, PollSizeLimit.class)))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.kafka.common.errors..");

  @ArchTest
  static final ArchRule onlyTheseClassesUseTheAdminClient =
      noClasses()
          .that(
              not(
                  belongTo(
                      KafkaClientFactory.class,
                      AdminClients.class,
                      KafkaOffsetReader.class,
                      OffsetSnapshotReader.class,
                      InputTopicDescriber.class,
                      KafkaTransactionAdmin.class,
                      BrokerReleases.class,
                      BrokerConnection.class,
                      LoginSpeed.class,
                      CurrentBrokers.class,
                      CurrentLogEndReader.class,
                      DepartedInstances.class,
                      InSyncReplicas.class,
                      ReleasedPartitions.class,
                      PredecessorCleanup.class,
                      PartitionHandover.class,
                      ChangelogAdmin.class,
                      TableAdmin.class,
                      LeaderTracker.class,
                      SharedAdminClient.class,
                      DatabaseResume.class,
                      ClientProperties.class)))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.kafka.clients.admin..");

  /** Kafka keeps only the packages in its Javadoc compatible between releases. */
  @ArchTest
  static final ArchRule onePackageUsesTheInternalsOfKafka =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.hamstring.kafka.internals")
          .should()
          .dependOnClassesThat(
              resideInAPackage("org.apache.kafka..")
                  .and(
                      resideOutsideOfPackages(
                          "org.apache.kafka.clients.admin",
                          "org.apache.kafka.clients.consumer",
                          "org.apache.kafka.clients.producer",
                          "org.apache.kafka.common",
                          "org.apache.kafka.common.acl",
                          "org.apache.kafka.common.config",
                          "org.apache.kafka.common.errors",
                          "org.apache.kafka.common.header",
                          "org.apache.kafka.common.serialization")));

  @ArchTest
  static void theRulesSawTheModule(JavaClasses classes) {
    new ScannedClasses(classes).haveAtLeast(10, "io.hamstring.kafka");
  }

  private static DescribedPredicate<JavaClass> belongTo(Class<?>... types) {
    var names = Set.of(types).stream().map(Class::getName).toList();
    return describe(
        "belong to " + names, type -> names.contains(type.getName().replaceFirst("\\$.*", "")));
  }
}
