<configuration>
  <!-- Otherwise logback prints a page about the unused appender at each start. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="json" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
      <withContext>false</withContext>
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
  <!-- The clients log each lost connection many times. The worker logs the problem once. -->
  <logger name="org.apache.kafka" level="ERROR"/>
  <!-- It logs an error when a poll ends at its size limit. -->
  <logger name="org.apache.kafka.clients.consumer.internals.CompletedFetch" level="OFF"/>
  <root level="${HAMSTRING_LOG_LEVEL:-INFO}">
    <appender-ref ref="${HAMSTRING_LOG_FORMAT:-json}"/>
  </root>
</configuration>
