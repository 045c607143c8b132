<configuration>
  <!-- Otherwise logback prints a page about the unused appender at each start. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="json" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
      <withContext>false</withContext>
      <!-- The message alone has {} where its arguments belong. -->
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withFormattedMessage>true</withFormattedMessage>
    </encoder>
  </appender>
  <appender name="text" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <!-- Errors may quote records. These can neither control a terminal nor begin a line of the log. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %replace(%replace(%msg %kvp%n%ex){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\n\t]]','?'}){'\n(?=.)','$0    '}%nopex</pattern>
    </encoder>
  </appender>
  <root level="${HAMSTRING_LOG_LEVEL:-INFO}">
    <appender-ref ref="${HAMSTRING_LOG_FORMAT:-json}" />
  </root>
  <!-- An outage is a condition; the client would repeat it line by line. -->
  <logger name="org.apache.kafka" level="ERROR" />
</configuration>
