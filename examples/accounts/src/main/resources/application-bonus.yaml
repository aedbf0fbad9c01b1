spring.main.web-application-type: none

distributed-supervisor.role: client
