# PostgreSQL instead of H2. Needs spring.datasource.url; see compose.yaml.
logging:
  level:
    # Tells which node is active and which waits.
    io.github.distributedsupervisor: info
    io.github.distributedsupervisor.boot.autoconfigure.StartSummary: info
