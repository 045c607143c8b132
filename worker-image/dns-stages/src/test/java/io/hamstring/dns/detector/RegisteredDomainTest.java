package io.hamstring.dns.detector;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegisteredDomainTest {

  @ParameterizedTest
  @CsvSource({
    "google.com, google, com, ''",
    "WWW.Google.COM., google, com, WWW",
    "a.b.example.org, example, org, a.b",
    "x.co.uk, x, co.uk, ''",
    "a.x.co.uk, x, co.uk, a",
    "a.shop.uk.com, shop, uk.com, a",
    "a.b.c.d.e.f.shop.ad, shop, ad, a.b.c.d.e.f",
    "a.shop.box, shop, box, a",
    "a.b!c.-d.shop.co.uk, shop, co.uk, a.b!c.-d",
    "a.b!c.com, b!c, com, a",
    "a.shop.x.kobe.jp, shop, x.kobe.jp, a",
    "a._msdcs.uk.com, uk, com, a._msdcs",
    "me.mooo.com, me, mooo.com, ''",
    "a.shop.bit, shop, bit, a",
    "me.duckdns.org, me, duckdns.org, ''",
    "xn--bcher-kva.xn--p1ai, xn--bcher-kva, xn--p1ai, ''"
  })
  void theRegisteredDomainIsOneLabelBelowAPublicSuffix(
      String name, String label, String suffix, String prefix) {
    var domain = RegisteredDomain.of(name).orElseThrow();

    assertThat(domain).isEqualTo(new RegisteredDomain(label, suffix));
    assertThat(domain.prefixOf(name)).isEqualTo(prefix);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ".",
        "...",
        "com",
        "wpad",
        "10.0.0.1",
        "printer.local",
        "1.0.0.10.in-addr.arpa"
      })
  void privateNamesAndAddressesHaveNoRegisteredDomain(String name) {
    assertThat(RegisteredDomain.of(name)).isEmpty();
  }

  @Test
  void anyTextIsSplitWithoutAnException() {
    var parts =
        List.of(".", ".", "com", "co", "uk", "-", "_", "é", "。", "1", " ", "İ", "x".repeat(70));
    var random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      var name =
          random.ints(random.nextInt(8), 0, parts.size()).mapToObj(parts::get).collect(joining());

      RegisteredDomain.of(name)
          .ifPresent(
              domain -> assertThat(name.toLowerCase(Locale.ROOT)).contains(domain.toString()));
      QueriedName.of(name).ifPresent(split -> assertThat(split.text()).contains(split.data()));
    }
  }

  @Test
  void aSuffixAloneIsTreatedAsADomain() {
    assertThat(RegisteredDomain.of("co.uk")).contains(new RegisteredDomain("co", "uk"));
  }
}
