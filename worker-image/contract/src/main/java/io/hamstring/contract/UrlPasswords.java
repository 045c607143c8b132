package io.hamstring.contract;

import java.util.regex.Pattern;

/** Hides the credentials of URLs in messages, which end up in logs, Events and the status. */
public final class UrlPasswords {

  /**
   * Digits before a path, a parameter, another address or the end of the URL. Digits before any
   * other text begin a password, such as {@code 2024#Spring}.
   */
  private static final String PORT =
      "\\d{1,5}(?:/|[?;]\\w{1,64}=|,[\\w.-]{1,256}:|[.,;:)]{0,4}[\"'\\s])";

  private static final String USER = "[^\\s/:\\[\"]{0,256}+:(?!\\s|" + PORT + ")";

  /**
   * The text between the scheme and the last {@code @}. Users rarely escape a password, so after a
   * colon any character can follow, unless that colon precedes a port. A URL in double quotes
   * extends to the closing quote. Without a scheme, only a quoted value counts. The repetitions are
   * bounded to keep the search linear.
   */
  private static final Pattern LOGIN =
      Pattern.compile(
          ("(?<=://)(?<=\"\\w{1,16}://)"
                  + USER
                  + "(?:[^\"\\\\\\n]|\\\\.){0,128}(?=@[^@\"]{0,2048}+\")")
              + ("|(?<=://)" + USER + "(?:[^\\s]{0,2048}|[^\"'\\n;]{0,64})(?=@)")
              + "|(?<=://)[^\\s/:?#\"]{1,2048}(?=@)"
              + "|(?<=[\"'])[^\\s/:\"']{1,256}+:(?!//)[^\\s\"']{1,256}(?=@(?!sha256:))");

  private static final Pattern PARAMETER =
      Pattern.compile("(?i)([?&;][\\w.-]{0,32}(?:password|pwd|secret|token)=)[^\\s&;\"']++");

  private UrlPasswords() {}

  /** Replaces each URL's login, and each parameter such as {@code password}, with asterisks. */
  public static String hide(String text) {
    var withoutLogins = text.contains("@") ? LOGIN.matcher(text).replaceAll("***") : text;
    return PARAMETER.matcher(withoutLogins).replaceAll("$1***");
  }

  /** Whether {@link #hide} would change the text. */
  public static boolean occurIn(String text) {
    return !hide(text).equals(text);
  }
}
