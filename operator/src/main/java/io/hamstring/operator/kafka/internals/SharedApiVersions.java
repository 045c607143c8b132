package io.hamstring.operator.kafka.internals;

import com.google.common.collect.MapMaker;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.NodeApiVersions;

/**
 * Lets clients share equal lists of the requests that a broker supports. Each client still asks
 * each broker itself. A list takes 12 KB for each connection.
 *
 * <p>The epoch of the features does not count. It grows all the time, and only producers use it.
 */
final class SharedApiVersions extends ApiVersions {

  private static final Map<List<?>, NodeApiVersions> BY_CONTENT =
      new MapMaker().weakValues().makeMap();

  @Override
  public void update(String node, NodeApiVersions answer) {
    var content =
        Arrays.asList(
            answer.allSupportedApiVersions(),
            answer.supportedFeatures(),
            answer.finalizedFeatures());
    super.update(node, BY_CONTENT.computeIfAbsent(content, first -> answer));
  }
}
