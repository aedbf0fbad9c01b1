spring:
  application:
    name: ticker-wall
  datasource:
    # The first process serves the file to the added ones. When it ends, one of them takes its place.
    url: jdbc:h2:file:./target/ticker-wall;AUTO_SERVER=TRUE
  sql:
    init:
      mode: always
      # Replicas that start together may both try to create a table.
      continue-on-error: true
  main:
    banner-mode: "off"
    log-startup-info: false
  lifecycle:
    timeout-per-shutdown-phase: 10s
  mvc:
    problemdetails:
      enabled: true

server:
  # Port 8080, or the next free one: see PortSelection.
  address: 127.0.0.1
  shutdown: graceful

management:
  endpoint:
    supervisor:
      # The buttons of the console work, for this machine only.
      access: unrestricted
  endpoints:
    web:
      exposure:
        include: health, supervisor

distributed-supervisor:
  name: ticker-wall
  console:
    enabled: true
  endpoint:
    hosts: localhost, 127.0.0.1

logging:
  level:
    root: warn
    # Lists what production would need. The profile "database" has that set-up.
    io.github.distributedsupervisor.boot.autoconfigure.StartSummary: error
    com.hazelcast: warn
    # Recommends options for the virtual machine, which a demonstration does without.
    com.hazelcast.instance.impl.HazelcastInstanceFactory: error
    # Tells of each node that goes.
    com.hazelcast.internal.server.tcp: error
