package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class DeliveryWindowTest {

  private final List<Integer> awaited = new ArrayList<>();

  @Test
  void aSenderWaitsOnlyForMuchEarlierRecordsAndIgnoresTheirFailure() {
    var window = new DeliveryWindow();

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
    public Void get() throws ExecutionException {
      awaited.add(number);
      throw new ExecutionException("not delivered", null);
    }
  }
}
