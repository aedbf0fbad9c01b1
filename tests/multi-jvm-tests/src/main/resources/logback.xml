<configuration>
  <!-- Standard output carries the answers of the node. -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} - %msg%n</pattern></encoder>
  </appender>
  <logger name="com.hazelcast" level="${witness.hazelcast.log:-WARN}"/>
  <logger name="io.github.distributedsupervisor" level="${witness.log:-INFO}"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
