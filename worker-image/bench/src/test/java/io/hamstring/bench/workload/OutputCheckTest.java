package io.hamstring.bench.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.bench.workload.Input.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutputCheckTest {

  private static final Input INPUT = new Input(100, 12);
  private static final int[] COMMITTED = {10, 10, 10, 10, 10, 10};

  private final List<Position> processed =
      new ArrayList<>(IntStream.range(0, 60).mapToObj(Position::of).toList());

  @Test
  void correctOutputsPass() {
    assertThatCode(() -> transform(false)).doesNotThrowAnyException();
    assertThatCode(this::count).doesNotThrowAnyException();
  }

  @Test
  void enrichedOrdersMustMatchTheCommittedInput() {
    var orders = Input.ofOrders(12);
    var key = orders.key(Position.of(0));
    var order = orders.value(Position.of(0));
    var enriched = new String(order, UTF_8).replaceAll("}$", ",\"itemCount\":10}").getBytes(UTF_8);
    var check = new EnrichmentCheck(orders);

    check.accept(key, enriched);
    check.requireComplete(new int[] {1, 0}, false);

    assertThatThrownBy(() -> check.accept(key, enriched)).hasMessageContaining("duplicated");
    assertThatThrownBy(() -> check.accept(key, order)).hasMessageContaining("wrong key or value");
    assertThatThrownBy(() -> check.requireComplete(new int[] {1, 1}, false))
        .hasMessageContaining("missing");
    assertThatThrownBy(() -> check.requireComplete(new int[] {0, 0}, false))
        .hasMessageContaining("not committed");
  }

  @Test
  void ordersNeedTheirContentAndTheirCount() {
    var orders = Input.ofOrders(12);
    var key = orders.key(Position.of(0));
    var order = orders.value(Position.of(0));
    var one = Work.increment(null);
    var second = Orders.withCount(order, Work.increment(one));
    var check = new OrderCheck(orders);

    check.accept(key, Orders.withCount(order, one));
    check.requireComplete(new int[] {1, 0, 0, 0, 0, 0}, false);

    assertThatThrownBy(() -> check.accept(key, second)).hasMessageContaining("is duplicated");
    assertThatThrownBy(() -> new OrderCheck(orders).accept(key, second))
        .hasMessageContaining("count 2 instead of 1");
    assertThatThrownBy(() -> new OrderCheck(orders).accept(key, order))
        .hasMessageContaining("wrong key or value");
  }

  @Test
  void aLostRecordIsFound() {
    processed.remove(new Position(2, 9));

    assertThatThrownBy(() -> transform(true)).hasMessageContaining("offset=9] is missing");
    assertThatThrownBy(this::count).hasMessageContaining("committed records");
  }

  @Test
  void aDuplicateIsFound() {
    processed.add(new Position(2, 9));

    assertThatThrownBy(() -> transform(true)).hasMessageContaining("is duplicated");
    assertThatThrownBy(this::count).hasMessageContaining("committed records");
  }

  @Test
  void anOutputAfterTheCommittedOffsetIsFoundUnlessItIsAllowed() {
    processed.add(new Position(2, 11));

    assertThatThrownBy(() -> transform(false)).hasMessageContaining("is not committed");
    assertThatCode(() -> transform(true)).doesNotThrowAnyException();
  }

  @Test
  void aChangedOrderOfAKeyIsFound() {
    Collections.reverse(processed);

    assertThatThrownBy(() -> transform(false)).hasMessageContaining("out of order");
  }

  @Test
  void aWrongKeyOrValueIsFound() {
    var position = Position.of(7);
    var check = new TransformCheck(INPUT);
    var value = Work.transform(INPUT.value(position));
    assertThatThrownBy(() -> check.accept(null, value)).hasMessageContaining("wrong key or value");

    value[99]++;
    assertThatThrownBy(() -> check.accept(INPUT.key(position), value))
        .hasMessageContaining("wrong key or value");
    assertThatThrownBy(() -> check.accept(INPUT.key(position), INPUT.value(position)))
        .hasMessageContaining("wrong key or value");
  }

  @Test
  void aCountThatStartsAgainIsFound() {
    var check = new CountCheck(INPUT);
    var key = INPUT.key(Position.of(0));
    check.accept(key, Work.increment(null));

    assertThatThrownBy(() -> check.accept(key, Work.increment(null)))
        .hasMessageContaining("the count 1 instead of 2");
  }

  private void transform(boolean allowsLaterOutputs) {
    var check = new TransformCheck(INPUT);
    processed.forEach(at -> check.accept(INPUT.key(at), Work.transform(INPUT.value(at))));
    check.requireComplete(COMMITTED, allowsLaterOutputs);
  }

  private void count() {
    var check = new CountCheck(INPUT);
    var counts = new HashMap<Integer, byte[]>();
    for (var at : processed) {
      check.accept(
          INPUT.key(at), counts.compute(INPUT.keyNumber(at), (key, last) -> Work.increment(last)));
    }
    check.requireComplete(COMMITTED, false);
  }
}
