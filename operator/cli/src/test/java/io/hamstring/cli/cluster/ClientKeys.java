package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.broker.BrokerCertificates;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** Writes a client certificate and its key for each key format that kubectl reads. */
final class ClientKeys {

  private static final Map<String, String> ALGORITHMS =
      Map.of("sec1", "EC", "pkcs1", "RSA", "rsa", "RSA", "ed25519", "Ed25519");

  private ClientKeys() {}

  /** Writes NAME.crt and NAME.key for each format. The user "ada" has an EC key in PKCS#8. */
  static void write(Path folder, BrokerCertificates authority) throws Exception {
    authority.client("ada");
    PrivateKeyInfo signingKey;
    try (var parser = new PEMParser(Files.newBufferedReader(folder.resolve("ca.key")))) {
      signingKey = (PrivateKeyInfo) parser.readObject();
    }
    var signer =
        new JcaContentSignerBuilder("SHA256withECDSA")
            .build(new JcaPEMKeyConverter().getPrivateKey(signingKey));
    for (var format : ALGORITHMS.entrySet()) {
      var name = format.getKey();
      var pair = KeyPairGenerator.getInstance(format.getValue()).generateKeyPair();
      var certificate =
          new JcaX509v3CertificateBuilder(
                  new X500Name("CN=ca"),
                  new BigInteger(1, name.getBytes(UTF_8)),
                  Date.from(Instant.now().minus(Duration.ofHours(1))),
                  Date.from(Instant.now().plus(Duration.ofHours(1))),
                  new X500Name("CN=" + name),
                  pair.getPublic())
              .build(signer);
      save(folder.resolve(name + ".crt"), new PemObject("CERTIFICATE", certificate.getEncoded()));
      var key = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded());
      save(folder.resolve(name + ".key"), encoded(name, key));
    }
  }

  private static PemObject[] encoded(String format, PrivateKeyInfo key) throws IOException {
    if (format.equals("sec1")) {
      // As 'openssl ecparam -genkey' writes it, with the curve in a block before the key.
      var curve = key.getPrivateKeyAlgorithm().getParameters();
      var secret = ECPrivateKey.getInstance(key.parsePrivateKey()).getKey();
      return new PemObject[] {
        new PemObject("EC PARAMETERS", curve.toASN1Primitive().getEncoded()),
        new PemObject("EC PRIVATE KEY", new ECPrivateKey(384, secret, curve).getEncoded())
      };
    }
    return new PemObject[] {
      format.equals("pkcs1")
          ? new PemObject("RSA PRIVATE KEY", key.getPrivateKey().getOctets())
          : new PemObject("PRIVATE KEY", key.getEncoded())
    };
  }

  private static void save(Path file, PemObject... blocks) throws IOException {
    try (var writer = new PemWriter(Files.newBufferedWriter(file))) {
      for (var block : blocks) {
        writer.writeObject(block);
      }
    }
  }
}
