spring:
  datasource:
    url: jdbc:postgresql://localhost/accounts

distributed-supervisor:
  cluster:
    records: database
