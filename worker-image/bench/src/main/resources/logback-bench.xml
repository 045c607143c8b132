<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{1} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- It reports each request for a new topic that comes too early. -->
  <logger name="org.apache.kafka.clients.admin.internals.PartitionLeaderStrategy" level="OFF" />
  <root level="ERROR">
    <appender-ref ref="STDERR" />
  </root>
</configuration>
