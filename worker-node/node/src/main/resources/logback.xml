<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <!-- Neither a message nor an exception's text can forge a line or steer a terminal. -->
  <conversionRule conversionWord="safeMsg" class="io.trainyard.node.logging.SafeMessageConverter"/>
  <conversionRule conversionWord="safeEx" class="io.trainyard.node.logging.SafeThrowableConverter"/>

  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSSXXX"} %-5level [%thread] %logger{24} %safeMsg%n%safeEx</pattern>
    </encoder>
  </appender>

  <logger name="org.nd4j" level="WARN"/>
  <logger name="org.deeplearning4j" level="WARN"/>
  <!-- Logs an error for each optional class that is missing, at every start of a worker. -->
  <logger name="org.deeplearning4j.config.DL4JClassLoading" level="OFF"/>
  <logger name="org.apache.kafka" level="${TRAINYARD_LOG_LEVEL_KAFKA:-WARN}"/>
  <!-- Says several times a second that a broker does not answer; health says it once. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="io.vertx" level="WARN"/>
  <logger name="io.lettuce" level="WARN"/>
  <!-- Repeats "Cannot reconnect"; the master's events name the outage and its end. -->
  <logger name="io.lettuce.core.protocol.ConnectionWatchdog" level="ERROR"/>
  <logger name="com.datastax" level="WARN"/>
  <!-- On a slow link, a heartbeat queues behind a model, and that is no fault. -->
  <logger name="com.datastax.oss.driver.internal.core.channel.HeartbeatHandler" level="ERROR"/>
  <!-- On Windows, it warns of unknown keep-alive options at each attempt to reach Redis. -->
  <logger name="io.netty.bootstrap.Bootstrap" level="ERROR"/>

  <root level="${TRAINYARD_LOG_LEVEL:-INFO}">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
