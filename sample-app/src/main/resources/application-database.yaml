# The database decides which nodes run the feeds. Needs spring.datasource.url; see compose.yaml.
spring:
  autoconfigure:
    exclude: ""

distributed-supervisor:
  store:
    type: jdbc
    initialize-schema: always
  cluster:
    type: database
    name: ticker-wall

logging:
  level:
    # Tells which node is active and which waits.
    io.github.distributedsupervisor: info
