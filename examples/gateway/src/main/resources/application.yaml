spring:
  application.name: gateway
  main.banner-mode: "off"
  datasource.url: jdbc:h2:file:./target/gateway
  sql.init.mode: always

server:
  address: 127.0.0.1
  port: 8080

distributed-supervisor:
  node-name: node-${server.port}
  console.enabled: true
  endpoint.hosts: localhost, 127.0.0.1

logging.level.com.hazelcast: error
---
spring:
  config.activate.on-profile: postgresql
  datasource.url: jdbc:postgresql://localhost/gateway
