package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * Loads the certificates and the key of a kubeconfig, in the formats that kubectl reads. The
 * fabric8 client is not used for this because it treats every PKCS#8 key as RSA, and trusts public
 * CAs in addition to the cluster's CA.
 */
final class ClientTls {

  private static final char[] NO_PASSWORD = {};

  // The key managers for the client certificate; null selects the JVM's default.
  private final KeyManager[] keys;
  private final TrustManager[] trust;

  /**
   * Reads the certificates and the key. Relative paths are resolved against the directory of the
   * kubeconfig that contains them.
   *
   * @throws IOException if a certificate or the key is unusable; the message contains the field
   *     name
   */
  ClientTls(Cluster cluster, Path clusterFolder, AuthInfo user, Path userFolder)
      throws IOException {
    try {
      keys = keysOf(user, userFolder);
      trust = trustOf(cluster, clusterFolder);
    } catch (GeneralSecurityException unusable) {
      throw new IOException(
          "cannot use the kubeconfig's certificate-authority, client-certificate or client-key (%s); %s"
              .formatted(unusable.getMessage(), Kubeconfig.USE_KUBECTL_PROXY),
          unusable);
    }
  }

  void applyTo(HttpClient.Builder http) {
    http.sslContext(keys, trust);
  }

  /**
   * The PEM text of a kubeconfig's certificate or key, which is either inline or in a separate
   * file.
   *
   * @param field the name of the kubeconfig field, for error messages
   */
  record Pem(String field, String text) {

    static Optional<Pem> of(String field, String data, String file, Path folder)
        throws IOException {
      try {
        if (Kubeconfig.isSet(data)) {
          var text =
              data.contains("-----BEGIN")
                  ? data
                  : new String(Base64.getMimeDecoder().decode(data), UTF_8);
          return Optional.of(new Pem(field + "-data", text));
        }
        return Kubeconfig.isSet(file)
            ? Optional.of(
                new Pem(field, new String(Files.readAllBytes(folder.resolve(file)), UTF_8)))
            : Optional.empty();
      } catch (IllegalArgumentException invalid) {
        throw new IOException(
            "the kubeconfig's %s-data is not Base64; correct it".formatted(field), invalid);
      } catch (IOException unreadable) {
        throw new IOException(
            "cannot read %s; correct %s in the kubeconfig".formatted(folder.resolve(file), field),
            unreadable);
      }
    }

    static Optional<Pem> authorityOf(Cluster cluster, Path folder) throws IOException {
      return of(
          "certificate-authority",
          cluster.getCertificateAuthorityData(),
          cluster.getCertificateAuthority(),
          folder);
    }

    String encoded() {
      return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private List<Object> entries() throws IOException {
      var entries = new ArrayList<>();
      try (var parser = new PEMParser(new StringReader(text))) {
        for (var entry = parser.readObject(); entry != null; entry = parser.readObject()) {
          entries.add(entry);
        }
      } catch (IOException | IllegalArgumentException | IllegalStateException damaged) {
        throw new IOException(
            "the kubeconfig's %s is not valid PEM; correct it".formatted(field), damaged);
      }
      return entries;
    }

    private Certificate[] certificates() throws IOException, GeneralSecurityException {
      var certificates = new ArrayList<Certificate>();
      for (var entry : entries()) {
        if (entry instanceof X509CertificateHolder certificate) {
          certificates.add(new JcaX509CertificateConverter().getCertificate(certificate));
        }
      }
      if (certificates.isEmpty()) {
        throw new IOException(
            "the kubeconfig's %s contains no PEM certificate; correct it".formatted(field));
      }
      return certificates.toArray(Certificate[]::new);
    }

    private PrivateKey privateKey() throws IOException {
      for (var entry : entries()) {
        var key = entry instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : entry;
        if (key instanceof PrivateKeyInfo info) {
          return new JcaPEMKeyConverter().getPrivateKey(info);
        }
      }
      throw new IOException(
          "the kubeconfig's %s contains no unencrypted PEM private key; correct it"
              .formatted(field));
    }

    /** Omits the PEM text, which can be a private key. */
    @Override
    public String toString() {
      return field;
    }
  }

  private static KeyManager[] keysOf(AuthInfo user, Path folder)
      throws IOException, GeneralSecurityException {
    var certificate =
        Pem.of(
            "client-certificate",
            user.getClientCertificateData(),
            user.getClientCertificate(),
            folder);
    if (certificate.isEmpty()) {
      return null;
    }
    var key =
        Pem.of("client-key", user.getClientKeyData(), user.getClientKey(), folder)
            .orElseThrow(
                () ->
                    new IOException(
                        "the kubeconfig's user has a client-certificate; add its client-key"));
    var store = emptyStore();
    store.setKeyEntry("user", key.privateKey(), NO_PASSWORD, certificate.get().certificates());
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private static TrustManager[] trustOf(Cluster cluster, Path folder)
      throws IOException, GeneralSecurityException {
    if (Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify())) {
      return SSLUtils.trustManagers(null, null, true, null, null);
    }
    var authority = Pem.authorityOf(cluster, folder);
    if (authority.isEmpty()) {
      return null;
    }
    var store = emptyStore();
    for (var certificate : authority.get().certificates()) {
      store.setCertificateEntry("ca-" + store.size(), certificate);
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }
}
