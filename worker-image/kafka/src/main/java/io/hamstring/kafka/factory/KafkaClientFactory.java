package io.hamstring.kafka.factory;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.ConnectTimeouts;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.admin.CurrentBrokers;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.changelog.ChangelogAdmin;
import io.hamstring.kafka.changelog.KafkaChangelogReader;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.kafka.consumer.BatchScans;
import io.hamstring.kafka.consumer.BatchwiseReader;
import io.hamstring.kafka.consumer.BoundedConsumer;
import io.hamstring.kafka.consumer.FetchCrashes;
import io.hamstring.kafka.consumer.InputTopicIds;
import io.hamstring.kafka.consumer.KafkaGroupConsumer;
import io.hamstring.kafka.consumer.KafkaInputLog;
import io.hamstring.kafka.consumer.OffsetSnapshotReader;
import io.hamstring.kafka.leader.CurrentLogEndReader;
import io.hamstring.kafka.leader.LeaderProbe;
import io.hamstring.kafka.leader.StaleLeaderWatch;
import io.hamstring.kafka.membership.DepartedInstances;
import io.hamstring.kafka.membership.PartitionHandover;
import io.hamstring.kafka.membership.PredecessorCleanup;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.kafka.producer.InSyncReplicas;
import io.hamstring.kafka.producer.KafkaTransactionalProducer;
import io.hamstring.kafka.producer.NetworkThread;
import io.hamstring.kafka.producer.RoutedTopics;
import io.hamstring.kafka.producer.WriteProblems;
import io.hamstring.kafka.runtime.DaemonExecutors;
import io.hamstring.kafka.tables.KafkaFeederClient;
import io.hamstring.kafka.tables.KafkaTableClient;
import io.hamstring.kafka.tables.TableAdmin;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.lookup.TableStores;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.kafka.KafkaClientMetrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the Kafka consumers and producers of a worker, with the client ids of its current
 * incarnation. Consumers and new incarnations are created on the loop thread. The producer may be
 * created on another thread meanwhile.
 */
public class KafkaClientFactory implements ClientFactory {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaClientFactory.class);

  /** Limits each request of the warm-up before the first join, for example if a leader is away. */
  private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(1);

  private static final MemoryBudget MEMORY = new MemoryBudget(Runtime.getRuntime().maxMemory());

  private final WorkerSettings settings;
  private final RestartCounter restartCounter;
  private final FetchCrashes fetchCrashes;
  private final SecretFiles secrets;
  private final Consumer<Incarnation> onNewIncarnation;
  private final MeterRegistry registry;
  private volatile ClientProperties clientProperties;
  private final ListenerCheck listenerCheck = new ListenerCheck();
  private final WriteProblems writeProblems;
  private final CurrentLogEndReader currentLogEnds =
      new CurrentLogEndReader(() -> clientProperties.admin());
  private final TableAdmin tableAdmin = new TableAdmin(() -> clientProperties);

  /** Those of the latest consumer, or null. */
  private volatile InputTopicIds inputTopicIds;

  /**
   * The brokers that the clients bootstrap from after a stale leader was found, so that they never
   * ask it for metadata. Empty again after one attempt to reconnect, because addresses can change.
   */
  private volatile List<Node> currentBrokers = List.of();

  private boolean offersAllAssignors;
  private boolean warmedUp;
  private boolean isReconnecting;
  private boolean createsChangelogs;

  /** Null where an operator fences dead workers. */
  private DepartedInstances departedInstances;

  /**
   * Creates the factory without connecting to Kafka.
   *
   * @param restartCounter knows after which restarts of this pod the brokers must be cleaned up
   * @param secrets read again for each client
   * @param registry receives the metrics of open clients
   * @param onNewIncarnation called before any client uses the ids of a new incarnation
   */
  public KafkaClientFactory(
      WorkerSettings settings,
      Incarnation incarnation,
      RestartCounter restartCounter,
      SecretFiles secrets,
      MeterRegistry registry,
      Consumer<Incarnation> onNewIncarnation) {
    this.settings = settings;
    this.restartCounter = restartCounter;
    this.fetchCrashes = new FetchCrashes(restartCounter.folder(), MEMORY.heap(), System::nanoTime);
    this.secrets = secrets;
    this.onNewIncarnation = onNewIncarnation;
    this.clientProperties = new ClientProperties(settings, incarnation, secrets, MEMORY);
    clientProperties.allowTokenSource();
    this.registry = registry;
    this.writeProblems = new WriteProblems(InSyncReplicas.shortageOfOutputs(clientProperties));
  }

  /** Creates a factory whose security settings name no files. */
  public KafkaClientFactory(
      WorkerSettings settings,
      Incarnation incarnation,
      RestartCounter restartCounter,
      MeterRegistry registry) {
    this(settings, incarnation, restartCounter, new SecretFiles(Path.of("")), registry, next -> {});
  }

  @Override
  public ConsumerClient openConsumer(RebalanceListener listener) {
    return withNewConsumer(
        consumer -> {
          warmUpOnce(consumer);
          consumer.subscribe(listener);
        });
  }

  @Override
  public ConsumerClient prepareConsumer() {
    return withNewConsumer(
        consumer -> {
          consumer.warmUp(settings.timeouts().transactionApi());
          warmedUp = true;
        });
  }

  /**
   * A new process is slow at first. Until it joins, other members process the partitions that they
   * will give up for it.
   */
  private void warmUpOnce(KafkaGroupConsumer consumer) {
    if (!warmedUp) {
      warmedUp = true;
      try {
        consumer.warmUpIfQuick(WARM_UP_TIMEOUT, settings.timeouts().transactionApi());
      } catch (KafkaCallException failed) {
        LOG.debug("the worker joins without a complete warm-up", failed);
      }
    }
  }

  /** Creates a consumer and runs {@code action} with it. Closes the consumer if this fails. */
  private ConsumerClient withNewConsumer(Consumer<KafkaGroupConsumer> action) {
    KafkaGroupConsumer consumer;
    try {
      consumer = newConsumer(newAdmin());
    } finally {
      currentBrokers = List.of();
    }
    try {
      requireTopics(consumer);
      action.accept(consumer);
      return consumer;
    } catch (KafkaCallException failed) {
      consumer.close(Duration.ZERO);
      throw failed;
    }
  }

  private Map<String, Object> avoidingStaleLeader(Map<String, Object> properties) {
    var brokers = currentBrokers;
    return brokers.isEmpty() ? properties : CurrentBrokers.withBootstrap(properties, brokers);
  }

  @Override
  public ProducerClient openProducer() {
    try {
      return connectProducer();
    } catch (KafkaCallException failed) {
      currentBrokers = List.of();
      throw failed;
    }
  }

  private ProducerClient connectProducer() {
    if (isReconnecting) {
      measureLoginSpeed();
    }
    isReconnecting = true;
    var producer = newProducer();
    if (clientProperties.loginSpeed().isSlow()) {
      measureLoginSpeed();
      if (!clientProperties.loginSpeed().isSlow()) {
        // It was an outage, which has ended meanwhile.
        producer.close(Duration.ZERO);
        return newProducer();
      }
    }
    return producer;
  }

  private void measureLoginSpeed() {
    try {
      var properties = clientProperties.producer();
      if (ConnectTimeouts.includeLogin(properties)) {
        listenerCheck.check(properties);
        clientProperties.loginSpeed().measure(clientProperties);
      }
    } catch (KafkaException | KafkaCallException refused) {
      LOG.debug("the next client reports why it cannot be created", refused);
    }
  }

  private ProducerClient newProducer() {
    KafkaProducer<byte[], byte[]> producer;
    try {
      var properties = clientProperties.producer();
      // Each plan opens the producer before any other client.
      listenerCheck.check(properties);
      producer = new KafkaProducer<>(avoidingStaleLeader(properties));
    } catch (RuntimeException failure) {
      throw authorizationHints().toFailedCall(KafkaOperation.OPEN_PRODUCER, failure);
    }
    var commitRetry = clientProperties.commitRetry();
    var output =
        new KafkaTransactionalProducer(
            producer,
            new NetworkThread(clientProperties.incarnation().instanceId()),
            settings.timeouts(),
            authorizationHints(),
            commitRetry,
            partitions -> checkInputTopics(partitions, commitRetry.callTimeout()),
            new RoutedTopics(clientProperties, this::topicExists)::route,
            writeProblems,
            bindMetrics(new KafkaClientMetrics(producer, clientTag("producer"))));
    try {
      commitRetry.newWindow(settings.timeouts().transactionApi()).run(producer::initTransactions);
      return output.withTransactionAdmin(clientProperties);
    } catch (RuntimeException failure) {
      output.close(Duration.ZERO);
      if (KafkaErrorClassifier.isTimeout(failure)) {
        writeProblems.timedOut();
      }
      var failed = authorizationHints().toFailedCall(KafkaOperation.OPEN_PRODUCER, failure);
      writeProblems.transactionFailed(failed);
      throw failed;
    }
  }

  private void checkInputTopics(Set<Partition> partitions, Duration timeout) {
    if (inputTopicIds != null) {
      inputTopicIds.requireUnchanged(partitions, timeout);
    }
  }

  @Override
  public List<WorkerProblem> writeProblems() {
    var waiting = Stream.ofNullable(departedInstances).flatMap(one -> one.problem().stream());
    return Stream.concat(writeProblems.current().stream(), waiting).toList();
  }

  /** For a program without an operator: it aborts the transactions of its dead instances. */
  public final void fenceDepartedInstances() {
    departedInstances =
        new DepartedInstances(settings.stage().group(), settings.timeouts().transaction());
  }

  /** For a program without an operator: missing changelog topics are created. */
  public KafkaClientFactory creatingChangelogs() {
    createsChangelogs = true;
    return this;
  }

  @Override
  public ChangelogReader changelogReader() {
    return new KafkaChangelogReader(
        timeouts ->
            new ChangelogAdmin(
                newAdmin(),
                timeouts,
                settings.stage(),
                settings.kafka().producerConfig(),
                authorizationHints().user()),
        () -> clientProperties.changelogConsumer(),
        currentLogEnds,
        createsChangelogs);
  }

  /** Lets a stage that stores its own offsets read its input. Does not connect to Kafka. */
  public final void offerInputLog(StageProcessor<?> processor) {
    if (processor instanceof OffsetStoringProcessor storing) {
      storing.useInputLog(
          new KafkaInputLog(
              settings,
              () -> clientProperties.changelogConsumer(),
              () -> clientProperties.admin()));
    }
  }

  /** A client for the stages that feed the lookup tables. Does not connect to Kafka. */
  public FeederClient feederClient() {
    return new KafkaFeederClient(tableAdmin, authorizationHints().user());
  }

  /** The stage's lookup tables, given their stores. Does not connect to Kafka. */
  public List<TableSource> tableSources(TableStores stores) {
    return stores.sources(
        new KafkaTableClient(
            tableAdmin, () -> clientProperties, currentLogEnds, authorizationHints().user()));
  }

  @Override
  public Optional<Incarnation> renewIncarnation() {
    try {
      restartCounter.increment();
    } catch (IOException failure) {
      // If the number is not stored, the pod's next restart would use the same ids.
      LOG.warn(
          "cannot write the restart counter: {}; the worker keeps its Kafka client IDs although"
              + " another worker may use them. Free space on the volume, or delete the pod",
          failure.toString());
      return Optional.empty();
    }
    var next = clientProperties.incarnation().withRestart(restartCounter.current());
    onNewIncarnation.accept(next);
    clientProperties =
        new ClientProperties(settings, next, secrets, MEMORY, clientProperties.loginSpeed());
    return Optional.of(next);
  }

  /**
   * Only the next consumer offers them, because a consumer that offers an eager assignor gives up
   * all its partitions in each rebalance. When the other members are gone, the following one can
   * join with the configured assignor.
   */
  @Override
  public void offerAllAssignors() {
    offersAllAssignors = true;
  }

  @Override
  public boolean topicExists(String topic) {
    var admin = newAdmin();
    try {
      return predecessorCleanup(admin)
          .describeTopics(List.of(topic), List.of())
          .inputs()
          .contains(topic);
    } catch (RuntimeException failure) {
      throw authorizationHints().toFailedCall(KafkaOperation.OPEN_CONSUMER, failure);
    } finally {
      AdminClients.close(admin);
    }
  }

  /** For a worker whose version is on trial. */
  public PartitionHandover partitionHandover() {
    return new PartitionHandover(
        this::newAdmin, settings.stage().group(), settings.timeouts().transactionApi());
  }

  private Admin newAdmin() {
    try {
      return Admin.create(avoidingStaleLeader(clientProperties.admin()));
    } catch (RuntimeException failure) {
      throw authorizationHints().toFailedCall(KafkaOperation.OPEN_CONSUMER, failure);
    }
  }

  private PredecessorCleanup predecessorCleanup(Admin admin) {
    return new PredecessorCleanup(admin, settings.timeouts().transactionApi());
  }

  /**
   * Creates the consumer after a cleanup.
   *
   * @param admin is closed with the consumer, or if there is none
   */
  private KafkaGroupConsumer newConsumer(Admin admin) {
    Admin leaderAdmin = null;
    try {
      leaderAdmin = newAdmin();
      cleanUpPredecessors(admin);
      var properties = avoidingStaleLeader(clientProperties.consumer(offersAllAssignors));
      offersAllAssignors = false;
      var stage = settings.stage();
      var offsetReader = new KafkaOffsetReader(admin, stage.group(), stage.inputs());
      inputTopicIds = new InputTopicIds(offsetReader);
      var consumer = new BoundedConsumer(properties, MEMORY.poll(), inputTopicIds::metadataUpdated);
      int responseSize = intValue(properties, ConsumerConfig.FETCH_MAX_BYTES_CONFIG);
      return new KafkaGroupConsumer(
          consumer,
          offsetReader,
          new OffsetSnapshotReader(offsetReader, leaderAdmin),
          currentLogEnds,
          new StaleLeaderWatch(
              new LeaderProbe(() -> clientProperties.admin()),
              DaemonExecutors.named("hamstring-leader-probe"),
              brokers -> currentBrokers = brokers,
              System.nanoTime()),
          fetchCrashes,
          new BatchScans(
              () -> clientProperties.admin(), DaemonExecutors.named("hamstring-batch-scan")),
          new BatchwiseReader(() -> clientProperties.changelogConsumer(), MEMORY.poll()),
          inputTopicIds,
          intValue(properties, ConsumerConfig.MAX_POLL_RECORDS_CONFIG),
          Math.max(1, (int) (MEMORY.keptResponses() / responseSize)),
          ClientProperties.requestTimeoutOf(properties),
          authorizationHints(),
          (memberId, waiting) -> {
            if (departedInstances != null) {
              departedInstances.partitionsWait(memberId, waiting, admin);
            }
          },
          bindMetrics(new KafkaClientMetrics(consumer, clientTag("consumer"))));
    } catch (RuntimeException failure) {
      AdminClients.close(admin);
      Optional.ofNullable(leaderAdmin).ifPresent(AdminClients::close);
      throw authorizationHints().toFailedCall(KafkaOperation.OPEN_CONSUMER, failure);
    }
  }

  // Consumer and producer have the same client.id, and some of their metrics have the same name.
  private static List<Tag> clientTag(String client) {
    return List.of(Tag.of("client", client));
  }

  /** Registers the metrics of a client. The returned action removes them. */
  private Runnable bindMetrics(KafkaClientMetrics metrics) {
    metrics.bindTo(registry);
    return metrics::close;
  }

  /** Users write numbers as text. */
  private static int intValue(Map<String, Object> properties, String name) {
    return Integer.parseInt(String.valueOf(properties.get(name)).trim());
  }

  /**
   * Removes what earlier restarts of this pod left at the brokers. Otherwise a restarted worker
   * waits until the session of its predecessor ends (45 s), and open transactions block its
   * partitions until they time out.
   */
  private void cleanUpPredecessors(Admin admin) {
    var incarnation = clientProperties.incarnation();
    var predecessors =
        restartCounter.restartsToCleanUp().stream().map(incarnation::withRestart).toList();
    var members = new ArrayList<>(predecessors);
    members.add(incarnation);
    var predecessorCleanup = predecessorCleanup(admin);
    var stage = settings.stage();
    var outputs = stage.outputs().stream().map(WorkerSettings.Output::topic).toList();
    var topicAccess = predecessorCleanup.requestTopics(stage.inputs(), outputs);
    predecessorCleanup.fenceProducers(predecessors);
    predecessorCleanup.removeMembers(settings.stage().group(), members);
    restartCounter.markCleanedUp();
    // Without this check, a worker would join, report that it is ready, and fail at its first
    // record.
    var notWritable = topicAccess.get().notWritable();
    if (!notWritable.isEmpty()) {
      throw authorizationHints().topicsNotWritable(notWritable);
    }
  }

  private AuthorizationHints authorizationHints() {
    return AuthorizationHints.of(settings, clientProperties.incarnation());
  }

  /** The consumer does not report a missing topic; it would wait without any error. */
  private void requireTopics(KafkaGroupConsumer consumer) {
    var missing = new LinkedHashSet<>(settings.stage().inputs());
    var found =
        consumer.inputPartitions(
            KafkaOperation.OPEN_CONSUMER, settings.timeouts().transactionApi());
    found.forEach(partition -> missing.remove(partition.topic()));
    if (found.isEmpty()) {
      throw new KafkaCallException(
          FailureKind.TOPIC_MISSING,
          "no input topic exists, or the worker may not describe any of them: "
              + String.join(", ", missing),
          null);
    }
    if (!missing.isEmpty()) {
      LOG.warn(
          "cannot find input topics {}; check that the topics exist and that the worker is"
              + " authorized to describe them",
          missing);
    }
  }
}
