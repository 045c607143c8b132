package io.hamstring.worker.stage.sidecar;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/**
 * Collects the body of a response without blocking a thread. The result is empty if the body is too
 * long. If it is too long or too late, the connection is closed and the rest is not read.
 */
final class LimitedBody implements BodySubscriber<Optional<byte[]>> {

  private final int maxBytes;
  private final long deadline;
  private final CompletableFuture<Optional<byte[]>> body = new CompletableFuture<>();
  private final List<ByteBuffer> parts = new ArrayList<>();
  private long length;

  /** The deadline is a time of {@link System#nanoTime}. */
  LimitedBody(int maxBytes, long deadline) {
    this.maxBytes = maxBytes;
    this.deadline = deadline;
  }

  @Override
  public CompletionStage<Optional<byte[]>> getBody() {
    return body;
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    body.orTimeout(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
        .whenComplete(
            (bytes, failure) -> {
              if (failure != null || bytes.isEmpty()) {
                subscription.cancel();
              }
            });
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> next) {
    for (var part : next) {
      length += part.remaining();
    }
    if (length > maxBytes) {
      body.complete(Optional.empty());
    } else {
      parts.addAll(next);
    }
  }

  @Override
  public void onError(Throwable failure) {
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    if (!body.isDone()) {
      var whole = ByteBuffer.allocate((int) length);
      parts.forEach(whole::put);
      parts.clear();
      body.complete(Optional.of(whole.array()));
    }
  }
}
