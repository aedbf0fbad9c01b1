# Only the price feeds. The nodes keep their children in memory.
spring.autoconfigure.exclude: org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
distributed-supervisor.cluster.type: network
