package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.support.Json;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the JSON of alerts, and replaces each unpaired surrogate with the Unicode replacement
 * character. A queried name can contain an unpaired surrogate, which programs such as jq refuse to
 * read.
 */
public final class WellFormedJson {

  /**
   * Matches an escaped backslash, an escaped surrogate pair, or (in group 1) an unpaired surrogate.
   */
  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(?:\\\\|u(?i:d[89ab]..)\\\\u(?i:d[c-f]..)|(u(?i:d[89a-f])\\p{XDigit}{2}))");

  private WellFormedJson() {}

  public static byte[] of(JsonNode json) {
    return of(Json.bytes(json));
  }

  /** Replaces the escapes of unpaired surrogates, and leaves all other bytes unchanged. */
  public static byte[] of(byte[] json) {
    var text = new String(json, ISO_8859_1);
    if (text.indexOf('\\') < 0) {
      return json;
    }
    return ESCAPE
        .matcher(text)
        .replaceAll(
            found -> Matcher.quoteReplacement(found.group(1) == null ? found.group() : "\\ufffd"))
        .getBytes(ISO_8859_1);
  }
}
