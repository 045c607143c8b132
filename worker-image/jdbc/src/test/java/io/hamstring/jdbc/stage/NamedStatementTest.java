package io.hamstring.jdbc.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hamstring.jdbc.InvalidRecordException;
import io.hamstring.jdbc.Payment;
import io.hamstring.jdbc.dialect.Decimal;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamedStatementTest {

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          VALUES (:key, :value.a.b, :value.a?)   => VALUES (?, ?, ?)
          SELECT :value.a::int-:offset;          => SELECT ?::int-?
          SELECT 'a:key', 'it''s :key', "a :key" => SELECT 'a:key', 'it''s :key', "a :key"
          SELECT E':key', ':a', '$1 (', a$1      => SELECT E':key', ':a', '$1 (', a$1
          SELECT :value.a - b, :value.a-1        => SELECT ? - b, ?-1
          SELECT (:value.a::int[])[1], :key.a-:id => SELECT (?::int[])[1], ?-?
          SELECT E'\\':key', '\\', :key          => SELECT E'\\':key', '\\', ?
          SELECT $a$ $$ ' :key; $a$, $$?$$, :key => SELECT $a$ $$ ' :key; $a$, $$?$$, ?
          SELECT /* it's :key? */ :key; -- ';'   => SELECT /* it's :key? */ ? -- ';'
          SELECT /*/ :key */ :id, $a$b$a$ :key   => SELECT /*/ :key */ ?, $a$b$a$ ?
          SELECT $a$, $b$ :key $b$, :id /* :key  => SELECT $a$, $b$ :key $b$, ? /* ?
          SELECT a[1:2], b ?? 'c', f(d := :id)   => SELECT a[1:2], b ?? 'c', f(d := ?)
          """)
  void onlyParametersAreReplaced(String text, String sql) {
    assertThat(NamedStatement.parse(text).sql()).isEqualTo(sql);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          VALUES (:amount)        => write :value.amount
          VALUES (?)              => name each parameter
          VALUES (:header)        => a header needs one name
          VALUES (:header.a.b)    => a header needs one name
          VALUES (:timestamp.day) => :timestamp has no fields
          VALUES (':key)          => never closed
          VALUES ($1)             => name each parameter
          VALUES (${value.cents}) => name each parameter
          VALUES ('${value.a}')   => name each parameter
          VALUES (':value.a')     => remove the quotes
          VALUES (":key")         => remove the quotes
          VALUES (:value.)        => needs the name of a field
          VALUES (:value.a[0])    => write :value.a.0
          VALUES (:header.a-b)    => put the name in double quotes
          VALUES (:value.a-b)     => put the name in double quotes
          VALUES ((:key)          => parentheses
          VALUES )(               => parentheses
          VALUES (:vaule.cents)   => write :value.cents,
          VALUES (:Value.cents)   => write :value.cents,
          VALUES (:valu.cents)    => write :value.cents,
          VALUES (:headers.x)     => write :header.x,
          VALUES (:KEY)           => write :key,
          VALUES (:customer.id)   => write :value.customer.id,
          VALUES (:ids)           => write :value.ids,
          DELETE FROM a; COMMIT   => must be one statement
          """)
  void aMistakeIsNamed(String text, String message) {
    assertThatThrownBy(() -> NamedStatement.parse(text)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          :value.items.1.größe => 2.50
          :value."a.b"         => c
          :value.items.0       => {"ü":null}
          :value.items.0.ü     =>
          :value.items.2?      =>
          :value.0             => true
          :key                 =>
          :key.id?             =>
          :header.shop?        =>
          :typeName?           =>
          :id                  => first-id-0-9
          """)
  void aParameterGetsItsPartOfTheRecord(String parameter, String expected) {
    var payment =
        Payment.of(
            9, "{\"items\": [{\"ü\": null}, {\"größe\": 2.50}], \"a.b\": \"c\", \"0\": true}");

    var value = valueOf(parameter, payment);

    assertThat(value == null ? null : value.toString()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          :value.a     => {"b": 1}          => the record has nothing for :value.a
          :value.a     =>                   => the record has nothing for :value.a
          :header.shop => {}                => the record has nothing for :header.shop
          :value.a?    => {"a": 1} {"a": 2} => the value is no JSON object or array
          :value.a     => {"a": NaN}        => the value is not JSON: Non-standard token 'NaN' at line 1, column 10
          :value.a?    => ~~                => the value is no JSON object or array
          :value.a     => {"a": 1, "b": [   => the value is not JSON: Unexpected end-of-input at line 1, column 16
          :value.a     => {"a": "\\ud800"}  => :value.a is not valid Unicode
          """)
  void aRecordWithoutThatPartIsInvalid(String parameter, String value, String reason) {
    assertThatThrownBy(() -> valueOf(parameter, Payment.of(0, value)))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessage(reason);
  }

  @Test
  void fieldsWithinEachOtherAreReadTogetherAndTheLastOfTwoMembersCounts() {
    var parameters =
        NamedStatement.parse(
                ":value.a, :value.a.0, :value.a.01, :value.a.1, :value.b.c?, :value.b.d")
            .parameters();
    var payment =
        Payment.of(
            0,
            """
            {"b": {"c": 1}, "x": [{"a": 0}], "a": [1.10, 12345678901234567890, "\\u00fc"], "b": {"d": 2}}""");
    var large = new Decimal(new BigDecimal("12345678901234567890"), false);

    var values = new RecordValues(payment, new RecordValues.Fields(parameters));

    assertThat(parameters.stream().map(values::of))
        .containsExactly(
            "[1.10,12345678901234567890,\"ü\"]",
            new Decimal(new BigDecimal("1.10"), false),
            large,
            large,
            null,
            2L);
  }

  /** A parser that rescans the rest of the text for each unit would take many minutes. */
  @ParameterizedTest
  @ValueSource(strings = {"/* ", "$t%d$ ", ":id+", ":id-", "E'' ", "--\n"})
  void aLongStatementIsParsedInOnePass(String unit) {
    var text = new StringBuilder();
    for (int i = 0; text.length() < 2_000_000; i++) {
      text.append(unit.replace("%d", Integer.toString(i))).append("        ");
    }

    var statement =
        assertTimeoutPreemptively(
            Duration.ofSeconds(30), () -> NamedStatement.parse(text + ":key"));

    assertThat(statement.sql().equals(text.toString().replace(":id", "?") + "?")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {":value.a", ":value.b", ":value.b.0"})
  void jsonThatIsNestedTooDeeplyNamesTheLimit(String parameter) {
    IntFunction<Payment> nested =
        depth ->
            Payment.of(0, "{\"a\":1,\"b\":" + "[".repeat(depth - 1) + "]".repeat(depth - 1) + "}");

    assertThat(valueOf(parameter, nested.apply(200))).isNotNull();
    assertThatThrownBy(() -> valueOf(parameter, nested.apply(201)))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessage("the value is JSON that is nested deeper than the limit of 200 levels");
  }

  @Test
  void jsonThatExceedsAnotherLimitIsNotCalledInvalid() {
    var payment = Payment.of(0, "{\"a\":" + "1".repeat(1_001) + "}");

    assertThatThrownBy(() -> valueOf(":value.a", payment))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessageContainingAll("the value is JSON that exceeds a limit", "1000");
  }

  @Test
  void aBinaryKeyIsNotStoredAsOtherText() {
    var payment = new Payment(0, 0, new byte[] {-1}, "{}".getBytes(UTF_8), List.of());

    assertThatThrownBy(() -> valueOf(":key", payment)).hasMessage(":key is not text in UTF-8");
  }

  private static Object valueOf(String parameter, Payment payment) {
    var parameters = NamedStatement.parse(parameter).parameters();
    return new RecordValues(payment, new RecordValues.Fields(parameters)).of(parameters.get(0));
  }
}
