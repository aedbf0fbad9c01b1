distributed-supervisor.defaults: v0.6
distributed-supervisor.cluster.type: database
spring.datasource.url: jdbc:h2:file:./children;AUTO_SERVER=TRUE # for two processes; without it, H2 is in memory
