<configuration>
  <appender name="errors" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss} %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.github.distributedsupervisor" level="warn"/>
  <root level="off">
    <appender-ref ref="errors"/>
  </root>
</configuration>
