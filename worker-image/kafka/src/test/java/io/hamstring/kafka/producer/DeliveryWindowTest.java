package io.hamstring.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class DeliveryWindowTest {

  private final List<Integer> awaited = new ArrayList<>();

  @Test
  void aSenderWaitsOnlyForMuchEarlierRecordsAndIgnoresTheirFailure() throws TimeoutException {
    var window = new DeliveryWindow(Duration.ofMinutes(1));

    for (int number = 0; number < 6_000; number++) {
      window.sent(100, new FailedDelivery(number));
    }

    assertThat(awaited).singleElement().matches(number -> number < 1_500);
  }

  private final class FailedDelivery extends CompletableFuture<Void> {
    private final int number;

    FailedDelivery(int number) {
      this.number = number;
    }

    @Override
    public Void get(long timeout, TimeUnit unit) throws ExecutionException {
      awaited.add(number);
      throw new ExecutionException("not delivered", null);
    }
  }
}
