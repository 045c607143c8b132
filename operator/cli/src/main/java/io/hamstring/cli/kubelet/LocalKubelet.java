package io.hamstring.cli.kubelet;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.apiserver.LocalApiServer.ContainerLogSource;
import io.hamstring.cli.watch.ApiRetries;
import io.hamstring.support.HttpClients;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the pods of all Deployments as local processes. It replaces the deployment controller,
 * scheduler and kubelet of a cluster with one node. Pods are managed on the thread {@code kubelet}.
 * The processes end when this JVM ends.
 *
 * <p>Not supported: init containers other than sidecars, probes other than HTTP, volumes other than
 * ConfigMap, Secret, projected and emptyDir.
 */
public final class LocalKubelet implements AutoCloseable, ContainerLogSource {

  /** The node that all pods run on. */
  static final String NODE = "local";

  private static final Logger LOG = LoggerFactory.getLogger(LocalKubelet.class);
  private static final String STAGE_LABEL = "app.kubernetes.io/component";
  private static final long POLL_INTERVAL_MILLIS = 50;
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 30;
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  private final KubernetesClient client;
  private final KubeletSettings settings;
  private final HttpClient http = HttpClients.newBuilder().build();
  private final Map<String, PodRuntime> podsByUid = new ConcurrentHashMap<>();
  private final List<SharedIndexInformer<?>> informers = new ArrayList<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            var daemon = new Thread(task, "kubelet");
            daemon.setDaemon(true);
            return daemon;
          });
  private volatile boolean apiChanged = true;

  private final PodNetwork network = PodNetwork.ofThisMachine();

  private LocalKubelet(KubernetesClient client, KubeletSettings settings) {
    this.client = client;
    this.settings = settings;
  }

  /** Starts a kubelet for all namespaces of the client's cluster. */
  public static LocalKubelet start(KubernetesClient client, KubeletSettings settings) {
    var kubelet = new LocalKubelet(client, settings);
    kubelet.follow(client.apps().deployments().inAnyNamespace());
    kubelet.follow(client.pods().inAnyNamespace());
    kubelet.thread.scheduleWithFixedDelay(
        kubelet::runOnce, 0, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    return kubelet;
  }

  /** An informer retries by itself only after it has started. */
  private <T extends HasMetadata> void follow(Informable<T> objects) {
    informers.add(ApiRetries.call(() -> objects.inform(changeListener())));
  }

  /** Returns all pods on this machine, in no particular order. */
  public List<LocalPod> pods() {
    return podsByUid.values().stream().map(LocalKubelet::describe).toList();
  }

  private static LocalPod describe(PodRuntime runtime) {
    var metadata = runtime.pod.getMetadata();
    var first = runtime.containers.get(0);
    return new LocalPod(
        metadata.getNamespace(),
        metadata.getName(),
        metadata.getLabels().getOrDefault(STAGE_LABEL, ""),
        runtime.podIp,
        first.process().map(ChildProcess::pid),
        first.log(false));
  }

  /** Returns the workers of one stage. */
  public List<LocalPod> workers(String namespace, String stage) {
    return pods().stream()
        .filter(pod -> pod.namespace().equals(namespace) && pod.stage().equals(stage))
        .toList();
  }

  /** Updates the files of mounted ConfigMaps now, instead of within a few seconds. */
  public void refreshConfigMaps() {
    thread.execute(() -> podsByUid.values().forEach(PodRuntime::refreshSoon));
  }

  /**
   * Sends a signal to all processes of a pod, such as {@code ChildProcess::kill}. Processes that
   * end are restarted, as after a crash.
   */
  public void signal(String namespace, String pod, Consumer<ChildProcess> signal) {
    var containers = containers(namespace, pod);
    if (containers.isEmpty()) {
      throw new IllegalArgumentException(
          "pod " + pod + " in namespace " + namespace + " is not running on this machine");
    }
    containers.forEach(container -> container.process().ifPresent(signal));
  }

  private List<ContainerRuntime> containers(String namespace, String name) {
    return podsByUid.values().stream()
        .filter(pod -> pod.pod.getMetadata().getNamespace().equals(namespace))
        .filter(pod -> pod.pod.getMetadata().getName().equals(name))
        .flatMap(pod -> pod.containers.stream())
        .toList();
  }

  @Override
  public Optional<Path> find(String namespace, String pod, String container, boolean previous) {
    return containers(namespace, pod).stream()
        .filter(found -> container.isEmpty() || found.name().equals(container))
        .findFirst()
        .map(found -> found.log(previous));
  }

  /** Kills all processes and stops the kubelet. The objects in the API are not changed. */
  @Override
  public void close() {
    informers.forEach(SharedIndexInformer::close);
    thread.shutdown();
    try {
      thread.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    var processes =
        podsByUid.values().stream()
            .flatMap(pod -> pod.containers.stream())
            .flatMap(container -> container.process().stream())
            .toList();
    processes.forEach(ChildProcess::kill);
    processes.forEach(process -> process.waitFor(KILL_TIMEOUT));
  }

  /**
   * Only triggers the loop when an object changes. The loop reads the objects again, so that it
   * never works with outdated ones.
   */
  private <T extends HasMetadata> ResourceEventHandler<T> changeListener() {
    return new ResourceEventHandler<>() {
      @Override
      public void onAdd(T object) {
        onChange();
      }

      @Override
      public void onUpdate(T before, T after) {
        onChange();
      }

      @Override
      public void onDelete(T object, boolean finalStateUnknown) {
        onChange();
      }
    };
  }

  private void onChange() {
    apiChanged = true;
    wake();
  }

  private void wake() {
    try {
      thread.execute(this::runOnce);
    } catch (RejectedExecutionException closed) {
      // The kubelet has stopped; ignore processes and watches that end later.
    }
  }

  private void runOnce() {
    try {
      if (apiChanged) {
        apiChanged = false;
        syncWithApi(Instant.now());
      }
      var now = Instant.now();
      podsByUid.values().forEach(pod -> pod.update(now));
      // Afterwards, because a failed report ends this pass.
      podsByUid.values().forEach(pod -> reportStatus(pod, now));
    } catch (KubernetesClientException failed) {
      // Another client changed or deleted the object, or the API server is not reachable.
      apiChanged = true;
      LOG.debug("an API server request failed and will be retried", failed);
    } catch (RuntimeException failed) {
      apiChanged = true;
      LOG.error("pod reconciliation failed and will be retried", failed);
    }
  }

  private void syncWithApi(Instant now) {
    var pods = client.pods().inAnyNamespace().list().getItems();
    for (var pod : pods) {
      var runtime = podsByUid.get(pod.getMetadata().getUid());
      if (!isBeingDeleted(pod)) {
        podsByUid.computeIfAbsent(pod.getMetadata().getUid(), uid -> newRuntime(pod));
      } else if (runtime == null) {
        delete(pod);
      } else {
        var grace = pod.getMetadata().getDeletionGracePeriodSeconds();
        runtime.stop(now, Duration.ofSeconds(Objects.requireNonNullElse(grace, 0L)));
      }
    }
    var existing = pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
    podsByUid.forEach(
        (uid, runtime) -> {
          if (!existing.contains(uid)) {
            runtime.stop(now, Duration.ZERO);
          }
        });
    var controller = new DeploymentController(client, now);
    for (var deployment : client.apps().deployments().inAnyNamespace().list().getItems()) {
      if (!isBeingDeleted(deployment) && controller.reconcile(deployment, pods)) {
        apiChanged = true;
      }
    }
  }

  private static boolean isBeingDeleted(HasMetadata object) {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  private PodRuntime newRuntime(Pod pod) {
    var others = podsByUid.values().stream().map(runtime -> runtime.pod).toList();
    var placement = network.place(pod, others);
    if (!placement.pod().equals(pod)) {
      // The operator reads a worker's port from its pod, as soon as the pod has an address.
      client.resource(placement.pod()).update();
    }
    return new PodRuntime(placement.pod(), placement.address(), client, settings, http, this::wake);
  }

  private void reportStatus(PodRuntime runtime, Instant now) {
    var pod = runtime.pod;
    var status = runtime.status(now);
    if (!status.equals(runtime.reportedStatus)) {
      try {
        // Access the pod by name, so that the edit uses its current version.
        client
            .pods()
            .inNamespace(pod.getMetadata().getNamespace())
            .withName(pod.getMetadata().getName())
            .editStatus(live -> new PodBuilder(live).withStatus(status).build());
      } catch (KubernetesClientException failed) {
        if (failed.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
          throw failed;
        }
      }
      runtime.reportedStatus = status;
    }
    if (runtime.hasEnded()) {
      delete(pod);
      runtime.folder.delete();
      podsByUid.remove(pod.getMetadata().getUid());
    }
  }

  private void delete(Pod pod) {
    client.resource(pod).withGracePeriod(0).delete();
  }
}
