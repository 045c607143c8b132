package io.hamstring.operator.kafka.internals;

import com.google.common.collect.MapMaker;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.NodeApiVersions;

/**
 * Lets clients share identical lists of a broker's supported API versions, which otherwise take 12
 * KB per connection. Each client still queries each broker itself.
 *
 * <p>The finalized features epoch is not compared, because it grows constantly and only producers
 * use it.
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
    super.update(node, BY_CONTENT.computeIfAbsent(content, _ -> answer));
  }
}
