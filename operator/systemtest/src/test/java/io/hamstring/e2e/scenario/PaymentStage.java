package io.hamstring.e2e.scenario;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Copies payments with the help of a service, rejects those that start with {@code bad} and drops
 * those that start with {@code ping}. With {@code refunds: broken}, it throws on refunds.
 *
 * <p>The service is the directory in the {@code service} setting. Calls time out while it contains
 * the file {@link #OUTAGE}, and are refused once it contains a file named after the password.
 */
public final class PaymentStage implements RecordProcessor {

  static final String OUTAGE = "outage";

  private final String password = System.getenv("PASSWORD");

  private Path service;
  private boolean failsOnRefunds;

  @Override
  public void init(StageContext context) {
    service = Path.of((String) context.config().get("service"));
    failsOnRefunds = "broken".equals(context.config().get("refunds"));
  }

  @Override
  public void process(InputRecord record, RecordOutput output) throws Exception {
    if (Files.exists(service.resolve(OUTAGE))) {
      throw new SocketTimeoutException("the payment service does not answer");
    }
    if (Files.exists(service.resolve(password))) {
      throw new ProcessorUnavailableException("the password was revoked", null);
    }
    if (failsOnRefunds && record.text().startsWith("refund")) {
      throw new IllegalStateException("negative amount");
    }
    if (record.text().startsWith("bad")) {
      output.reject("the payment has no amount");
    } else if (!record.text().startsWith("ping")) {
      output.send(record.key(), record.value());
    }
  }
}
