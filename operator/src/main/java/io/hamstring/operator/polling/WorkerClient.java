package io.hamstring.operator.polling;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.report.RoleRequest;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.support.HttpClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Calls the HTTP endpoints of workers. An answer must be complete within a timeout. */
public final class WorkerClient {

  private static final int THREADS = 4;

  private final Duration timeout;
  private final HttpClient client;
  private final Semaphore sharedBytes = new Semaphore(LimitedBody.SHARED_BYTES);

  public WorkerClient(Duration timeout) {
    this.timeout = timeout;
    // No task blocks. The default executor would start more threads whenever the cores are busy.
    var threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("worker-requests").factory());
    threads.allowCoreThreadTimeOut(true);
    this.client = HttpClients.newBuilder().connectTimeout(timeout).executor(threads).build();
  }

  /** Fetches a report whose free texts may be replaced. */
  public CompletableFuture<WorkerReport> fetchReport(URI report) {
    return fetchReport(report, null);
  }

  /** Fetches a report with its free texts. {@code token} is null if the stage has none. */
  CompletableFuture<WorkerReport> fetchReport(URI report, String token) {
    var request = HttpRequest.newBuilder(report).GET();
    if (token != null) {
      request.header("Authorization", "Bearer " + token);
    }
    return send(request, 200).thenApply(WorkerClient::parse);
  }

  /**
   * Sends a worker its role; fails unless the worker accepted it.
   *
   * @param instanceId id of the worker's restart
   */
  public CompletableFuture<?> assignRole(
      URI report, String instanceId, WorkerRole role, String token) {
    var body =
        Mappers.REPORTS
            .valueToTree(Map.of("incarnation", instanceId, "role", role.id()))
            .toString();
    return send(
        HttpRequest.newBuilder(report.resolve(RoleRequest.PATH))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)),
        204);
  }

  /** Notifies a worker that another one was removed from its group, so that it takes over. */
  public CompletableFuture<?> notifyOfRemoval(URI report) {
    return send(
        HttpRequest.newBuilder(report.resolve(WorkerPodConstants.MEMBER_REMOVED_PATH))
            .POST(BodyPublishers.noBody()),
        204);
  }

  private CompletableFuture<byte[]> send(HttpRequest.Builder request, int expectedStatus) {
    var body = new LimitedBody(sharedBytes);
    var sent =
        client.sendAsync(
            request.timeout(timeout).build(),
            head -> head.statusCode() == 200 ? body : BodySubscribers.replacing(new byte[0]));
    // The timeout of the request ends with the headers; this one includes the body.
    return sent.copy()
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((response, failure) -> sent.cancel(true))
        .whenComplete((response, failure) -> body.release())
        .thenApply(
            response -> {
              if (response.statusCode() != expectedStatus) {
                throw new CompletionException(
                    new IOException("the worker returned HTTP " + response.statusCode()));
              }
              return response.body();
            });
  }

  private static WorkerReport parse(byte[] body) {
    try {
      var report = Mappers.REPORTS.readValue(body, WorkerReport.class);
      ReportValidator.validate(report);
      return report;
    } catch (JsonProcessingException unreadable) {
      throw new CompletionException(
          new UnreadableReportException("the worker's report is not readable"));
    } catch (IOException incomplete) {
      throw new CompletionException(incomplete);
    }
  }

  /** Whether a request for a report failed although the worker responded with status 200. */
  public static boolean isUnreadable(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(UnreadableReportException.class::isInstance);
  }

  public static String reasonOf(Throwable failure) {
    var cause = failure.getCause() == null ? failure : failure.getCause();
    if (cause instanceof TimeoutException) {
      return "no complete response in time";
    }
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }
}
