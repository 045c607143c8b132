<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>${hamstring.run.log:-local-run.log}</file>
    <encoder>
      <!-- Errors may quote records. These can neither control a terminal nor begin a line of the log. -->
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{36} %replace(%replace(%msg %kvp%n%ex){'[\p{Cc}\p{Cf}\p{Zl}\p{Zp}&amp;&amp;[^\n\t]]','?'}){'\n(?=.)','$0    '}%nopex</pattern>
    </encoder>
  </appender>
  <logger name="io.hamstring" level="INFO" />
  <logger name="io.javaoperatorsdk" level="INFO" />
  <!-- It logs the end of each poll that reaches its size limit as an error. -->
  <logger name="org.apache.kafka.clients.consumer.internals.CompletedFetch" level="OFF" />
  <root level="WARN">
    <appender-ref ref="file" />
  </root>
</configuration>
