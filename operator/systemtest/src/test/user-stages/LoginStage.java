import io.hamstring.aws.PodCredentialsHandler;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import javax.security.sasl.Sasl;
import software.amazon.msk.auth.iam.IAMLoginModule;

/** Begins an IAM login as the worker's Kafka clients do, and prints the request for the broker. */
public final class LoginStage implements RecordProcessor {

  public LoginStage() throws Exception {
    new IAMLoginModule().login();
    String[] mechanisms = {IAMLoginModule.MECHANISM};
    var handler = new PodCredentialsHandler();
    var request =
        Sasl.createSaslClient(mechanisms, null, "kafka", System.getenv("BROKER"), Map.of(), handler)
            .evaluateChallenge(new byte[0]);
    System.out.println(new String(request, StandardCharsets.UTF_8));
  }

  @Override
  public void process(InputRecord record, RecordOutput output) {}
}
