package io.hamstring.kafka.config;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.KafkaCallException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads certificates, keys and passwords from files. They are read again for each client, because
 * Kubernetes replaces the files when a Secret changes.
 *
 * @param folder the folder for relative file names
 */
public record SecretFiles(Path folder) {

  /**
   * Returns the content of a file.
   *
   * @throws KafkaCallException if the file cannot be read; the caller may try again
   */
  String read(String name) {
    var file = folder.resolve(name);
    try {
      return Files.readString(file, StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new KafkaCallException(
          FailureKind.MISCONFIGURED,
          "secret file "
              + file
              + " cannot be read ("
              + unreadable.getClass().getSimpleName()
              + "); it is named in environment.kafka_security of the configuration",
          null);
    }
  }
}
