import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import java.net.URI;
import software.amazon.awssdk.services.sts.StsClient;

/** Calls a service of AWS with the default HTTP client when it is created. */
public final class AwsStage implements RecordProcessor {

  public AwsStage() {
    try (var sts = StsClient.builder().endpointOverride(URI.create(System.getenv("URL"))).build()) {
      System.out.println("account: " + sts.getCallerIdentity().account());
    }
  }

  @Override
  public void process(InputRecord record, RecordOutput output) {}
}
