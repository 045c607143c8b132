<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg %kvp%n%ex{3}</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="STDOUT" />
  </root>
  <!-- Outages are part of the tests. -->
  <logger name="org.apache.kafka" level="ERROR" />
  <!-- The simulations fail thousands of trials. -->
  <logger name="io.hamstring.worker.rollout" level="ERROR" />
</configuration>
