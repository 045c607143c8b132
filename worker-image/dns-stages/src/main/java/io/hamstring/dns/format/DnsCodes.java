package io.hamstring.dns.format;

import com.google.common.base.CharMatcher;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Maps record types or response codes to their registered names, however a log spells them.
 *
 * @param bySpelling the registered names by spelling; keys contain only capital letters and digits
 * @param numberPrefix the prefix for a number that has no name
 * @param highestNumber the highest standard number; higher numbers are vendor-specific
 */
record DnsCodes(
    Map<String, String> bySpelling, Set<String> names, String numberPrefix, int highestNumber) {

  private static final CharMatcher SIGNIFICANT =
      CharMatcher.inRange('A', 'Z').or(CharMatcher.inRange('0', '9')).precomputed();

  static final DnsCodes RECORD_TYPES =
      of(
          """
          A=1,HOSTADDRESS,IPV4 NS=2 MD=3 MF=4 CNAME=5 SOA=6 MB=7 MG=8 MR=9 NULL=10 WKS=11 PTR=12
          HINFO=13 MINFO=14 MX=15 TXT=16,TEXT RP=17 AFSDB=18 SIG=24 KEY=25 AAAA=28,IPV6 LOC=29
          NIMLOC=32 SRV=33 NAPTR=35 CERT=37 A6=38 DNAME=39 OPT=41 DS=43 SSHFP=44 IPSECKEY=45
          RRSIG=46 NSEC=47 DNSKEY=48 DHCID=49 NSEC3=50 NSEC3PARAM=51 TLSA=52 SMIMEA=53 CDS=59
          CDNSKEY=60 OPENPGPKEY=61 CSYNC=62 ZONEMD=63 SVCB=64 HTTPS=65 SPF=99 TKEY=249 TSIG=250
          IXFR=251 AXFR=252 MAILB=253 MAILA=254 ANY=255,ALL URI=256 CAA=257 DLV=32769 NB NBSTAT
          WINS WINSR EDNS PRIVATE
          """,
          "TYPE",
          65_535);

  /** The DNS response codes. Numbers from 1460 up are Windows error codes. */
  static final DnsCodes RESPONSE_CODES =
      of(
          """
          NOERROR=0,9501,9701,NOERR,NODATA,NORECORDS,SUCCESS,SUCCESSFUL,OK
          FORMERR=1,9001,FORMATERROR,FORMERROR
          SERVFAIL=2,9002,1460,SERVERFAILURE,SERVERFAIL,SERVFAILURE,SERVERERROR,TIMEOUT,TIMEDOUT
          NXDOMAIN=3,9003,9714,NAMEERROR,NAMEERR,NX,NOTFOUND,NAMENOTFOUND,HOSTNOTFOUND
          NXDOMAIN=DOMAINNOTFOUND,NOSUCHNAME,NOSUCHDOMAIN,NOSUCHHOST,NONEXISTENTDOMAIN,NONEXISTENT
          NXDOMAIN=NAMEDOESNOTEXIST,DOMAINDOESNOTEXIST
          NOTIMP=4,9004,NOTIMPL,NOTIMPLEMENTED REFUSED=5,9005,QUERYREFUSED,BLOCKED,DENIED
          YXDOMAIN=6 YXRRSET=7 NXRRSET=8 NOTAUTH=9 NOTZONE=10 BADVERS=16 BADCOOKIE=23 BADSIG BADKEY
          BADTIME BADMODE BADNAME BADALG BADTRUNC NOT_LOGGED
          """,
          "RCODE",
          23);

  private static final Set<String> NONE = Set.of("", "-");
  private static final int MAX_LENGTH = 100;

  /**
   * Matches the separator between a number and a name, as in {@code 1 (A)}, {@code NXDOMAIN(3)} and
   * {@code 3:NXDOMAIN}.
   */
  private static final Pattern BETWEEN_NUMBER_AND_NAME =
      Pattern.compile("[(\\[:/]|(?<=^\\d{1,5})[ -]");

  /**
   * Matches prefixes and suffixes to ignore, as in {@code DNS_ERROR_RCODE_NAME_ERROR}, {@code
   * TYPE65}, Zeek's {@code query-65}, or {@code IN A}.
   */
  private static final Pattern DECORATION =
      Pattern.compile("^(?:DNS|ERROR|INFO|RCODE|[QR]?TYPE|QUERY|UNKNOWN|UNASSIGNED|IN)++|RECORD$");

  private static final Pattern NUMBER = Pattern.compile("\\d{1,5}|0X(\\p{XDigit}{1,4})");

  private static DnsCodes of(String table, String numberPrefix, int highestNumber) {
    var bySpelling = new HashMap<String, String>();
    for (var row : table.strip().split("\\s+")) {
      var spellings = row.split("[=,]");
      for (var spelling : spellings) {
        bySpelling.put(SIGNIFICANT.retainFrom(spelling), spellings[0]);
      }
    }
    return new DnsCodes(
        Map.copyOf(bySpelling), Set.copyOf(bySpelling.values()), numberPrefix, highestNumber);
  }

  /** The registered name; empty if the log has no value. An unknown spelling stays as it is. */
  String name(String text) {
    if (names.contains(text) || text.length() > MAX_LENGTH) {
      return text;
    }
    var spelling = text.strip().toUpperCase(Locale.ROOT);
    if (NONE.contains(spelling)) {
      return "";
    }
    for (var part : BETWEEN_NUMBER_AND_NAME.split(spelling.replace("*", "ANY"))) {
      var name = find(SIGNIFICANT.retainFrom(part));
      if (name != null && !part.startsWith("-")) {
        return name;
      }
    }
    return text;
  }

  /** Whether a result of {@link #name} has a known meaning. */
  boolean isKnown(String name) {
    return name.isEmpty() || names.contains(name) || name.equals(find(name));
  }

  private String find(String spelling) {
    var name = bySpelling.get(spelling);
    if (name != null) {
      return name;
    }
    var plain = DECORATION.matcher(spelling).replaceAll("");
    var digits = NUMBER.matcher(plain);
    if (!digits.matches()) {
      return bySpelling.get(plain);
    }
    int number =
        digits.group(1) == null ? Integer.parseInt(plain) : Integer.parseInt(digits.group(1), 16);
    return bySpelling.getOrDefault(
        String.valueOf(number), number <= highestNumber ? numberPrefix + number : null);
  }
}
