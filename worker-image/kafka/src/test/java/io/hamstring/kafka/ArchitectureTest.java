package io.hamstring.kafka;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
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
import io.hamstring.architecture.PackageDependencies;
import io.hamstring.architecture.ScannedClasses;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;

@AnalyzeClasses(
    packages = "io.hamstring.kafka",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest static final ArchTests house = ArchTests.in(CommonRules.class);

  @ArchTest
  static final ArchRule packagesDependOneWay =
      PackageDependencies.in("io.hamstring.kafka")
          .allow("runtime")
          .allow("internals")
          .allow("metrics", "runtime")
          .allow("common", "internals")
          .allow("admin", "common", "runtime")
          .allow("membership", "admin", "common")
          .allow("config", "admin", "common", "internals")
          .allow("changelog", "admin", "common", "consumer", "leader")
          .allow("", "common", "library", "membership", "runtime")
          .allow("consumer", "admin", "common", "internals", "leader")
          .allow("leader", "admin", "common", "config", "internals")
          .allow("tables", "admin", "common", "config", "consumer", "leader")
          .allow("producer", "admin", "common", "config", "internals", "runtime")
          .allow(
              "library",
              "admin",
              "common",
              "config",
              "factory",
              "internals",
              "membership",
              "metrics",
              "runtime")
          .allow(
              "factory",
              "admin",
              "changelog",
              "common",
              "config",
              "consumer",
              "leader",
              "membership",
              "producer",
              "runtime",
              "tables")
          .rule();

  @ArchTest
  static final ArchRule onlyThreeClassesUseKafkaErrors =
      noClasses()
          .that(not(belongTo("KafkaErrorClassifier", "AuthorizationHints", "PollSizeLimit")))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.kafka.common.errors..");

  @ArchTest
  static final ArchRule everyConsumerIsBounded =
      noClasses()
          .that(not(belongTo("BoundedConsumer")))
          .should()
          .callConstructorWhere(target(owner(type(KafkaConsumer.class))));

  @ArchTest
  static final ArchRule onlyTheseClassesUseTheAdminClient =
      noClasses()
          .that(
              not(
                  belongTo(
                      "KafkaClientFactory",
                      "AdminClients",
                      "KafkaInputLog",
                      "KafkaOffsetReader",
                      "OffsetSnapshotReader",
                      "InputTopicDescriber",
                      "KafkaTimeReader",
                      "KafkaTransactionAdmin",
                      "BrokerReleases",
                      "BrokerConnection",
                      "LoginSpeed",
                      "CurrentBrokers",
                      "CurrentLogEndReader",
                      "DepartedInstances",
                      "InSyncReplicas",
                      "ReleasedPartitions",
                      "PredecessorCleanup",
                      "PartitionHandover",
                      "ChangelogAdmin",
                      "TableAdmin",
                      "CleanupRequest",
                      "OffsetRequests",
                      "LeaderTracker",
                      "SharedAdminClient",
                      "DatabaseResume",
                      "ClientProperties")))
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
    new ScannedClasses(classes).haveAtLeast(10, "io.hamstring.kafka..");
  }

  private static DescribedPredicate<JavaClass> belongTo(String... simpleNames) {
    var names = Set.of(simpleNames);
    return describe(
        "belong to " + names, type -> names.contains(type.getName().replaceAll(".*\\.|\\$.*", "")));
  }
}
