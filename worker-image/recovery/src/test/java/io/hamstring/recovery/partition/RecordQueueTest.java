package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordQueueTest {

  private static final Partition IN = new Partition("in", 0);

  @Test
  void behavesLikeAListWithSizes() {
    var random = new Random(1);
    var queue = new RecordQueue();
    var model = new ArrayList<InputRecord>();
    for (int step = 0; step < 5_000; step++) {
      int count = random.nextInt(model.size() + 1);
      var more = Stream.generate(() -> record(random)).limit(random.nextInt(20)).toList();
      switch (random.nextInt(4)) {
        case 0 -> {
          queue.add(more, 0, 0);
          model.addAll(more);
        }
        case 1 -> {
          queue.putBack(more);
          model.addAll(0, more);
        }
        case 2 -> {
          queue.removeFirst(count);
          model.subList(0, count).clear();
        }
        default -> {
          queue.keepFirst(count);
          model.subList(count, model.size()).clear();
        }
      }

      var content = new ArrayList<InputRecord>();
      queue.forEach(content::add);
      assertThat(content).isEqualTo(model);
      assertThat(queue.bytes())
          .isEqualTo(model.stream().mapToLong(record -> record.size() + 150).sum());
    }
  }

  private static InputRecord record(Random random) {
    return random.nextBoolean()
        ? new SimulatedRecord(IN, random.nextInt(), new byte[0])
        : new UnreadableRecords(IN, random.nextInt(), 0, 0, ProblemCode.CORRUPT_BATCH, "corrupt");
  }
}
