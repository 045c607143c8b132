package io.hamstring.dns.format;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives record types and response codes their registered names, however a log spells them. */
final class DnsCodes {

  private static final Map<String, String> RECORD_TYPES =
      table(
          """
          1=A 2=NS 5=CNAME 6=SOA 10=NULL 12=PTR 13=HINFO 15=MX 16=TXT 17=RP 18=AFSDB 24=SIG 25=KEY
          28=AAAA 29=LOC 33=SRV 35=NAPTR 37=CERT 39=DNAME 41=OPT 43=DS 44=SSHFP 46=RRSIG 47=NSEC
          48=DNSKEY 50=NSEC3 51=NSEC3PARAM 52=TLSA 59=CDS 60=CDNSKEY 61=OPENPGPKEY 64=SVCB 65=HTTPS
          99=SPF 249=TKEY 250=TSIG 251=IXFR 252=AXFR 255=ANY 256=URI 257=CAA *=ANY -=
          """);

  private static final Map<String, String> RESPONSE_CODES =
      table(
          """
          0=NOERROR 1=FORMERR 2=SERVFAIL 3=NXDOMAIN 4=NOTIMP 5=REFUSED 6=YXDOMAIN 7=YXRRSET
          8=NXRRSET 9=NOTAUTH 10=NOTZONE 16=BADVERS 23=BADCOOKIE NO_ERROR=NOERROR NODATA=NOERROR
          NAME_ERROR=NXDOMAIN NAMEERROR=NXDOMAIN SERVER_FAILURE=SERVFAIL SERVERFAILURE=SERVFAIL
          NOTIMPL=NOTIMP -=
          """);

  /** Zeek writes a type that it does not know as {@code query-65}, others as {@code TYPE65}. */
  private static final Pattern NUMBER = Pattern.compile("(?:TYPE|QUERY-|RCODE)?(\\d{1,5})");

  private DnsCodes() {}

  static String recordType(String text) {
    return name(text, RECORD_TYPES, "TYPE");
  }

  static String responseCode(String text) {
    return name(text, RESPONSE_CODES, "RCODE");
  }

  private static String name(String text, Map<String, String> names, String numberPrefix) {
    var name = text.strip().toUpperCase(Locale.ROOT);
    if (!name.isEmpty() && Character.isDigit(name.charAt(name.length() - 1))) {
      var number = NUMBER.matcher(name);
      if (number.matches()) {
        return names.getOrDefault(number.group(1), numberPrefix + number.group(1));
      }
    }
    return names.getOrDefault(name, name);
  }

  private static Map<String, String> table(String pairs) {
    return Arrays.stream(pairs.strip().split("\\s+"))
        .map(pair -> pair.split("=", -1))
        .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
  }
}
