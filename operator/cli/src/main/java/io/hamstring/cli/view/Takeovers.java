package io.hamstring.cli.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/** Reports which workers have taken over the partitions of killed workers. Not thread-safe. */
public final class Takeovers {

  private final RunPage page;
  private final List<Kill> pending = new ArrayList<>();

  /** Creates a tracker that reads the partition assignments from {@code page}. */
  public Takeovers(RunPage page) {
    this.page = page;
  }

  private record Kill(String stage, String pod, Map<TopicPartition, String> owned) {}

  /** Remembers the partitions of a pod that was just killed. */
  public void killed(String stage, String pod) {
    var owned = page.owners(stage);
    // Keep only the partitions of the killed pod. After a restart, a worker's name is its pod name
    // followed by a start number.
    owned.values().removeIf(worker -> !worker.equals(pod) && !worker.startsWith(pod + " "));
    if (!owned.isEmpty()) {
      pending.add(new Kill(stage, pod, owned));
    }
  }

  /** A line for each killed worker whose partitions all have a new owner since the last call. */
  public List<String> poll() {
    var lines = new ArrayList<String>();
    for (var kill : List.copyOf(pending)) {
      var owners = page.owners(kill.stage);
      owners.keySet().retainAll(kill.owned.keySet());
      if (Collections.disjoint(owners.values(), kill.owned.values())) {
        pending.remove(kill);
        lines.add(
            String.join(" and ", new TreeSet<>(owners.values()))
                + " took over the partitions of "
                + kill.pod);
      }
    }
    return lines;
  }
}
