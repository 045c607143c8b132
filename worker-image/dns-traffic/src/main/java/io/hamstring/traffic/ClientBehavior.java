package io.hamstring.traffic;

import java.util.Random;
import java.util.function.Function;

/** What a simulated client asks for. */
public record ClientBehavior(
    String id, double questionsPerMinute, Function<Random, DnsQuestion> questions) {

  /** Mixes the questions of another behavior into this one, in proportion to their rates. */
  public ClientBehavior with(ClientBehavior other) {
    double share = questionsPerMinute / (questionsPerMinute + other.questionsPerMinute);
    return new ClientBehavior(
        id,
        questionsPerMinute + other.questionsPerMinute,
        random -> (random.nextDouble() < share ? this : other).questions.apply(random));
  }

  /**
   * A DNS question of a simulated client, with its response.
   *
   * @param name without a trailing dot
   * @param recordType such as {@code AAAA}
   * @param responseCode such as {@code NXDOMAIN}; empty if there was no response
   * @param answer the data of the answer; empty if it does not matter
   */
  public record DnsQuestion(String name, String recordType, String responseCode, String answer) {

    public DnsQuestion(String name, String recordType, String responseCode) {
      this(name, recordType, responseCode, "");
    }

    static DnsQuestion existing(String name) {
      return new DnsQuestion(name, "A", "NOERROR");
    }

    static DnsQuestion missing(String name) {
      return new DnsQuestion(name, "A", "NXDOMAIN");
    }

    public boolean exists() {
      return responseCode.equals("NOERROR");
    }
  }
}
