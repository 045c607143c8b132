package io.hamstring.broker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates a certificate authority with the JDK's {@code keytool}, a certificate for brokers on
 * loopback (127.0.0.1, localhost and kafka) and one for each client. All files are PEM and valid
 * for one day.
 */
public final class BrokerCertificates {

  private static final String PASSWORD = "changeit";
  private static final String AUTHORITY = "ca";

  private final Path folder;
  private final Map<String, Identity> identities = new ConcurrentHashMap<>();

  /**
   * @param certificate certificate chain without the authority
   * @param key unencrypted PKCS #8 key
   * @param keyStore both in one file, as Kafka's PEM key stores need them
   */
  public record Identity(Path certificate, Path key, Path keyStore) {}

  private BrokerCertificates(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  /** Creates the authority and the broker certificate in {@code folder}; this takes about 2 s. */
  public static BrokerCertificates in(Path folder) {
    var certificates = new BrokerCertificates(folder);
    certificates.authority();
    certificates.broker();
    return certificates;
  }

  /** The certificate of the authority, for the trust stores of clients and brokers. */
  public Path authority() {
    return identity(AUTHORITY, "-ext", "bc:critical=ca:true", "-ext", "ku=keyCertSign")
        .certificate();
  }

  public Identity broker() {
    return signed("localhost", "san=ip:127.0.0.1,dns:localhost,dns:kafka");
  }

  /** The certificate of a broker with another host name; created at the first call. */
  public Identity server(String host) {
    return signed(host, "san=dns:" + host);
  }

  /** The certificate of the client with user name {@code name}; created at the first call. */
  public Identity client(String name) {
    return signed(name, "eku=clientAuth");
  }

  private Identity signed(String name, String extension) {
    return identity(name, "-signer", AUTHORITY, "-signerkeypass", PASSWORD, "-ext", extension);
  }

  private Identity identity(String name, String... options) {
    return identities.computeIfAbsent(name, unknown -> create(name, options));
  }

  private Identity create(String name, String... options) {
    var store = folder.resolve("all.p12");
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-alias", name, "-dname", "CN=" + name));
    command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1", "-validity", "1"));
    command.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD));
    command.addAll(List.of(options));
    try {
      Files.createDirectories(folder);
      var process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes());
      if (process.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(
            "keytool could not create a certificate for " + name + ": " + output);
      }
      var keyStore = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
      var certificate = pem("CERTIFICATE", keyStore.getCertificate(name).getEncoded());
      var key = pem("PRIVATE KEY", keyStore.getKey(name, PASSWORD.toCharArray()).getEncoded());
      return new Identity(
          Files.writeString(folder.resolve(name + ".crt"), certificate),
          Files.writeString(folder.resolve(name + ".key"), key),
          Files.writeString(folder.resolve(name + ".pem"), key + certificate));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("cannot create a certificate in " + folder, e);
    }
  }

  private static String pem(String kind, byte[] bytes) {
    return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
        .formatted(kind, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes));
  }
}
