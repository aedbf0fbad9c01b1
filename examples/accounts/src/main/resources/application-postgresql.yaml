spring:
  datasource:
    url: jdbc:postgresql://localhost/accounts
