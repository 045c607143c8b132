import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import org.apache.hc.core5.http.HttpHost;
import org.opensearch.client.opensearch.OpenSearchClient;
import org.opensearch.client.transport.httpclient5.ApacheHttpClient5TransportBuilder;

/** Asks OpenSearch for a compressed response when it is created. */
public final class SearchStage implements RecordProcessor {

  public SearchStage() throws Exception {
    var builder = ApacheHttpClient5TransportBuilder.builder(HttpHost.create(System.getenv("URL")));
    try (var transport = builder.setCompressionEnabled(true).build()) {
      System.out.println("documents: " + new OpenSearchClient(transport).count().count());
    }
  }

  @Override
  public void process(InputRecord record, RecordOutput output) {}
}
