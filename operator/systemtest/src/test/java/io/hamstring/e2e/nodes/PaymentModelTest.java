package io.hamstring.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PaymentModelTest {

  private final PaymentModel model = new PaymentModel();

  @BeforeEach
  void sendPayments() {
    model.onSent("a", 9);
    model.onSent("a", 10);
    model.onSent("b", 11);
    model.onSent("a", 12);
  }

  @Test
  void acceptsTheOutputsOfEachAccountInTheirOrder() {
    assertThat(model.onOutput("b", "11 count=1 sum=11")).isEmpty();
    assertThat(model.oldestWaiting()).hasValue(9);
    assertThat(model.onOutput("a", "9 count=1 sum=9")).isEmpty();
    assertThat(model.oldestWaiting()).hasValue(12);
    assertThat(model.onOutput("a", "12 count=2 sum=21")).isEmpty();
    assertThat(model.oldestWaiting()).isEmpty();
  }

  @Test
  void findsLostState() {
    model.onOutput("a", "9 count=1 sum=9");

    assertThat(model.onOutput("a", "12 count=1 sum=12"))
        .contains("a has the output '12 count=1 sum=12' instead of '12 count=2 sum=21'");
  }

  @Test
  void findsALostRecord() {
    assertThat(model.onOutput("a", "12 count=1 sum=12")).isPresent();
  }

  @Test
  void findsARepetitionOfTheLastRecord() {
    model.onOutput("b", "11 count=1 sum=11");

    assertThat(model.onOutput("b", "11 count=1 sum=11"))
        .contains("b has the output '11 count=1 sum=11' too many");
  }
}
