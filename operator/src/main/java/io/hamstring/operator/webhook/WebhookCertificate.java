package io.hamstring.operator.webhook;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The self-signed certificate of the webhook, which a Secret contains in PEM format. The key is
 * never printed.
 *
 * @param trusted what the API server accepts: this certificate, and earlier ones that other
 *     replicas may still use
 */
public record WebhookCertificate(
    List<X509Certificate> trusted, X509Certificate certificate, PrivateKey key) {

  private static final String TRUSTED = "ca.crt";
  private static final String CERTIFICATE = "tls.crt";
  private static final String KEY = "tls.key";

  /** Allowed clock difference between machines of the cluster. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

  public WebhookCertificate {
    trusted = List.copyOf(trusted);
  }

  public static WebhookCertificate create(
      Collection<String> names, Instant now, Optional<WebhookCertificate> before) {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      var keys = generator.generateKeyPair();
      // A common name has at most 64 characters; the name of a service can be longer.
      var name = new X500Principal("CN=hamstring-operator webhook");
      var builder =
          new JcaX509v3CertificateBuilder(
              name,
              new BigInteger(128, new SecureRandom()).setBit(0),
              Date.from(now.minus(CLOCK_SKEW)),
              Date.from(now.plus(Duration.ofDays(90))),
              name,
              keys.getPublic());
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
      builder.addExtension(
          Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
      builder.addExtension(
          Extension.subjectAlternativeName,
          false,
          new GeneralNames(
              names.stream()
                  .map(host -> new GeneralName(GeneralName.dNSName, host))
                  .toArray(GeneralName[]::new)));
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
      var certificate = new JcaX509CertificateConverter().getCertificate(builder.build(signer));
      var trusted = new ArrayList<>(List.of(certificate));
      before.map(WebhookCertificate::trusted).orElse(List.of()).stream()
          .filter(earlier -> earlier.getNotAfter().toInstant().isAfter(now))
          .forEach(trusted::add);
      return new WebhookCertificate(trusted, certificate, keys.getPrivate());
    } catch (GeneralSecurityException | OperatorCreationException | CertIOException impossible) {
      throw new IllegalStateException("every Java signs with P-256 and SHA-256", impossible);
    }
  }

  /** Whether the certificate is valid at a time, for exactly these DNS names. */
  public boolean isValid(Set<String> names, Instant at) {
    try {
      var hosts = certificate.getSubjectAlternativeNames();
      return hosts != null
          && !certificate.getNotBefore().toInstant().isAfter(at)
          && certificate.getNotAfter().toInstant().isAfter(at)
          && hosts.stream().map(name -> name.get(1)).collect(Collectors.toSet()).equals(names);
    } catch (CertificateParsingException unreadable) {
      return false;
    }
  }

  /**
   * @param data base64 values by key
   * @return empty if a value is missing or not readable, or if nothing is trusted; then a new
   *     certificate is created
   */
  public static Optional<WebhookCertificate> fromSecretData(Map<String, String> data) {
    try {
      var key = Base64.getMimeDecoder().decode(text(data, KEY).replaceAll("-----[^-]*-----", ""));
      return Optional.of(
              new WebhookCertificate(
                  certificates(text(data, TRUSTED)),
                  certificates(text(data, CERTIFICATE)).get(0),
                  KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key))))
          .filter(certificate -> !certificate.trusted().isEmpty());
    } catch (GeneralSecurityException | RuntimeException unreadable) {
      return Optional.empty();
    }
  }

  private static String text(Map<String, String> data, String key) {
    return new String(Base64.getDecoder().decode(data.get(key)), StandardCharsets.UTF_8);
  }

  private static List<X509Certificate> certificates(String pem) throws GeneralSecurityException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
        .stream()
        .map(X509Certificate.class::cast)
        .toList();
  }

  public Map<String, String> toSecretData() {
    return Map.of(
        TRUSTED, caBundle(),
        CERTIFICATE, base64(pem(certificate)),
        KEY, base64(pem("PRIVATE KEY", key.getEncoded())));
  }

  /** The trusted certificates in the format of the field caBundle. */
  public String caBundle() {
    return base64(trusted.stream().map(WebhookCertificate::pem).collect(Collectors.joining()));
  }

  private static String pem(X509Certificate certificate) {
    try {
      return pem("CERTIFICATE", certificate.getEncoded());
    } catch (CertificateEncodingException impossible) {
      throw new IllegalStateException("a parsed certificate can always be encoded", impossible);
    }
  }

  private static String pem(String kind, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(kind, LINES.encodeToString(content), kind);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return "certificate that is valid until " + certificate.getNotAfter();
  }
}
