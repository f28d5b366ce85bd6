<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Scenarios wait for the lines that an operator logs when it has started, leads, or does not. -->
  <logger name="dev.requorum.operator.OperatorMain" level="INFO"/>
  <logger name="dev.requorum.operator.lease" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="STDERR" />
  </root>
</configuration>
