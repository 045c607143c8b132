package io.hamstring.dns.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.support.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsFieldsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"record_type":"A","status_code":"NOERROR"}         | A         | NOERROR
          {"record_type":"txt","status_code":"NXDomain"}      | TXT       | NXDOMAIN
          {"record_type":28,"status_code":3}                  | AAAA      | NXDOMAIN
          {"record_type":"query-65","status_code_id":2}       | HTTPS     | SERVFAIL
          {"record_type":"65399","status_code":"11"}          | TYPE65399 | RCODE11
          {"record_type":"NSEC3","status_code":"-"}           | NSEC3     | ''
          {"record_type":"*","status_code":null}              | ANY       | ''
          {"record_type":[],"status_code":{}}                 | ''        | ''
          """)
  void typesAndCodesGetTheirRegisteredNames(String line, String type, String code) {
    assertThat(DnsFields.recordType(json(line))).isEqualTo(type);
    assertThat(DnsFields.responseCode(json(line))).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"response_ip":["TXT 5 hello TXT 2 ab","TXT 1 c"],"size":900} | 8
          {"response_ip":["192.0.2.1"]}                                 | 9
          {"response_ip":[]}                                            | 0
          {"domain_name":"a.de","size":122}                             | 100
          {"domain_name":"a.de","size":"7"}                             | 0
          {"domain_name":"a.de"}                                        | -1
          """)
  void theSizeOfAnswersComesFromTheirDataOrFromTheSizeOfTheResponse(String line, int bytes) {
    assertThat(DnsFields.answerBytes(json(line)).orElse(-1)).isEqualTo(bytes);
  }

  private static JsonNode json(String line) {
    return Json.line(line).orElseThrow();
  }
}
