package io.hamstring.spring;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The manual's recipe for a row and a message. */
class Outbox {
  record Message(long id, String topic, String key, String value) {}

  private final JdbcClient jdbc;
  private final KafkaTemplate<String, String> kafka;

  Outbox(JdbcClient jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  void add(String topic, String key, String value) {
    jdbc.sql("INSERT INTO outbox VALUES (DEFAULT, ?, ?, ?)").params(topic, key, value).update();
  }

  @Scheduled(fixedDelay = 200)
  @Transactional
  void send() {
    var oldest = jdbc.sql("SELECT * FROM outbox ORDER BY id LIMIT 500 FOR UPDATE");
    for (var message : oldest.query(Message.class).list()) {
      kafka.send(message.topic(), message.key(), message.value()).join();
      jdbc.sql("DELETE FROM outbox WHERE id = ?").param(message.id()).update();
    }
  }
}
