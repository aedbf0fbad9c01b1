server:
  # The example has no login.
  address: 127.0.0.1

spring:
  application:
    name: accounts
  datasource:
    # Spring closes the database, after the children have stopped. H2 writes each commit at once.
    url: jdbc:h2:file:./target/accounts;DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=0
  jpa:
    hibernate:
      ddl-auto: update
    # Otherwise a request keeps its connection while it waits for an account, which needs one too.
    open-in-view: false
  mvc:
    problemdetails:
      enabled: true
