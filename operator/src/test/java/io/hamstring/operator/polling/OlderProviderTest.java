package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ListTransactionsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real broker, behind a client that fails as it does with an older ListTransactions or none. */
@Tag("slow")
class OlderProviderTest {

  @Test
  void aMissingFilterCostsNothingAndAMissingRequestIsNamed(@TempDir Path folder) throws Exception {
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        var producer =
            new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", "open"),
                new StringSerializer(),
                new StringSerializer())) {
      admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();
      producer.initTransactions();
      var before = Instant.now();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("t", "value")).get();
      var later = Instant.now().plus(LongTransactionLister.LONG_OPEN);
      var withoutFilter = refusing(admin, options -> options.filteredDuration() >= 0);
      var finder = new BlockingTransactionFinder();

      assertThat(LongTransactionLister.list(withoutFilter, before).join().transactions()).isEmpty();
      assertThat(LongTransactionLister.list(withoutFilter, later).join().transactions())
          .extracting(TransactionListing::transactionalId)
          .containsExactly("open");
      finder.poll(refusing(admin, options -> true), Map.of(), Map.of(), later).join();
      assertThat(finder.unavailableFeature())
          .contains(
              "blocking transactions cannot be identified: the brokers do not support"
                  + " ListTransactions");
      finder.poll(withoutFilter, Map.of(), Map.of(), later).join();
      assertThat(finder.unavailableFeature()).isEmpty();
    }
  }

  private static Admin refusing(Admin admin, Predicate<ListTransactionsOptions> isUnsupported) {
    return (Admin)
        Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, method, arguments) ->
                arguments[0] instanceof ListTransactionsOptions options
                        && isUnsupported.test(options)
                    ? unsupported()
                    : method.invoke(admin, arguments));
  }

  private static ListTransactionsResult unsupported() throws ReflectiveOperationException {
    var answer = new KafkaFutureImpl<>();
    answer.completeExceptionally(new UnsupportedVersionException("the broker is too old"));
    var constructor = ListTransactionsResult.class.getDeclaredConstructor(KafkaFuture.class);
    constructor.setAccessible(true);
    return constructor.newInstance(answer);
  }
}
