spring:
  application.name: chat
  main.banner-mode: "off"
  # No database is needed, except with the profile "database".
  autoconfigure.exclude: org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration

server:
  address: 127.0.0.1
  port: 8080

# The buttons of the console work, for this machine only.
management.endpoint.supervisor.access: unrestricted

distributed-supervisor:
  defaults: v0.4
  node-name: node-${server.port}
  cluster.name: chat
  console.enabled: true
  endpoint.hosts: localhost, 127.0.0.1

logging.level.com.hazelcast: error
---
spring:
  config.activate.on-profile: database
  autoconfigure.exclude: ""

distributed-supervisor:
  store: {type: jdbc, initialize-schema: always}
  cluster: {type: database, records: database}
