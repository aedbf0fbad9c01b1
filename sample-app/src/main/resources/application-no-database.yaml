# Only the price feeds. Without a data source, the nodes keep their children in memory.
spring.autoconfigure.exclude: org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
spring.datasource.url: "" # takes back the one of application.yaml
