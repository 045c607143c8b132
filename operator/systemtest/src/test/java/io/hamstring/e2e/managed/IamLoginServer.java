package io.hamstring.e2e.managed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/** The broker's side of an IAM login. It computes the signature again, without AWS's SDK. */
final class IamLoginServer implements SaslServer {

  static final String MECHANISM = "AWS_MSK_IAM";
  static final String REGION = "eu-west-1";
  static final String SERVICE = "kafka-" + REGION;
  static final String HOST = SERVICE + ".default.svc";
  static final String SECRET_KEY = "dummy-secret";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> SIGNED_PARAMETERS =
      List.of(
          "Action",
          "X-Amz-Algorithm",
          "X-Amz-Credential",
          "X-Amz-Date",
          "X-Amz-Expires",
          "X-Amz-Security-Token",
          "X-Amz-SignedHeaders");

  private String accessKey;

  @Override
  public byte[] evaluateResponse(byte[] response) throws SaslException {
    try {
      var request = JSON.readTree(response);
      if (!request.path("x-amz-signature").asText().equals(signatureOf(request))) {
        throw new SaslAuthenticationException("the signature does not match");
      }
      accessKey = request.path("x-amz-credential").asText().split("/")[0];
      return JSON.writeValueAsBytes(Map.of("version", "2020_10_22", "request-id", "1"));
    } catch (IOException | GeneralSecurityException unreadable) {
      throw new SaslException("cannot check the login", unreadable);
    }
  }

  /** Signature Version 4 of a presigned GET request. */
  private static String signatureOf(JsonNode request) throws GeneralSecurityException {
    var query = new ArrayList<String>();
    for (var name : SIGNED_PARAMETERS) {
      var value = request.get(name.toLowerCase(Locale.ROOT));
      if (value != null) {
        query.add(name + "=" + URLEncoder.encode(value.asText(), UTF_8));
      }
    }
    var canonical =
        String.join(
            "\n", "GET", "/", String.join("&", query), "host:" + HOST, "", "host", hash(""));
    var time = request.path("x-amz-date").asText();
    var scope = List.of(time.split("T")[0], REGION, "kafka-cluster", "aws4_request");
    var key = ("AWS4" + SECRET_KEY).getBytes(UTF_8);
    for (var part : scope) {
      key = sign(key, part);
    }
    var text =
        String.join("\n", "AWS4-HMAC-SHA256", time, String.join("/", scope), hash(canonical));
    return HexFormat.of().formatHex(sign(key, text));
  }

  private static String hash(String text) throws GeneralSecurityException {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
  }

  private static byte[] sign(byte[] key, String text) throws GeneralSecurityException {
    var mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
    return mac.doFinal(text.getBytes(UTF_8));
  }

  @Override
  public String getMechanismName() {
    return MECHANISM;
  }

  @Override
  public boolean isComplete() {
    return accessKey != null;
  }

  @Override
  public String getAuthorizationID() {
    return accessKey;
  }

  @Override
  public byte[] unwrap(byte[] incoming, int offset, int length) {
    throw new IllegalStateException("TLS protects the messages");
  }

  @Override
  public byte[] wrap(byte[] outgoing, int offset, int length) {
    throw new IllegalStateException("TLS protects the messages");
  }

  @Override
  public Object getNegotiatedProperty(String name) {
    return null;
  }

  @Override
  public void dispose() {}
}
