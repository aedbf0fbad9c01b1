spring:
  application.name: chat
  main.banner-mode: "off"
  # All processes on this machine share the file.
  datasource.url: jdbc:h2:file:./target/chat;AUTO_SERVER=TRUE

server:
  address: 127.0.0.1
  port: 8080

# The buttons of the console work, for this machine only.
management.endpoint.supervisor.access: unrestricted

distributed-supervisor:
  node-name: node-${server.port}
  console.enabled: true
  endpoint.hosts: localhost, 127.0.0.1

logging.level.com.hazelcast: error
---
spring:
  config.activate.on-profile: postgresql
  datasource.url: jdbc:postgresql://localhost/chat
