package io.hamstring.contract;

import java.util.regex.Pattern;

/** Hides the credentials of URLs in messages, which end up in logs, Events and the status. */
public final class UrlPasswords {

  /**
   * Matches a port: digits followed by a path, a parameter, another address or the end of the URL.
   * Digits followed by any other text are the start of a password, such as {@code 2024#Spring}.
   */
  private static final String PORT =
      "\\d{1,5}(?:/|[?;]\\w{1,64}=|,[\\w.-]{1,256}:|[.,;:)]{0,4}[\"'\\s])";

  private static final String USER = "[^\\s/:\\[\"]{0,256}+:(?!\\s|" + PORT + ")";

  /**
   * Matches the credentials in a URL: the text between the scheme and the last {@code @}.
   *
   * <p>Users rarely escape a password, so any character can follow the colon after the user name. A
   * colon followed by a port does not start a password. A URL in double quotes extends to the
   * closing quote. Credentials without a scheme match only inside quotes. The repetitions are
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
