# Two replicas and one PostgreSQL, at http://localhost:8080 and http://localhost:8081:
#   ./mvnw -pl sample-app -am -DskipTests package && docker compose -f sample-app/compose.yaml up --build
# Then try "docker compose -f sample-app/compose.yaml kill node-1", or "stop database".
# A killed container takes its address with it, so its feeds continue on the other node only after about 20 s.
name: ticker-wall

x-node: &node
  build:
    context: .
    args:
      - BASE_IMAGE
  depends_on:
    database:
      condition: service_healthy
  # A container that starts again keeps its /tmp, and with it the lock file that tells it that it has died.
  restart: on-failure
  stop_grace_period: 40s # more than web requests (10 s) and drain-timeout (20 s) together
  mem_limit: 768m

x-environment: &environment
  SPRING_PROFILES_ACTIVE: database
  SPRING_DATASOURCE_URL: jdbc:postgresql://database/wall
  SPRING_DATASOURCE_USERNAME: wall
  SPRING_DATASOURCE_PASSWORD: only-for-this-sample

services:
  database:
    image: ${POSTGRES_IMAGE:-postgres:17-alpine}
    command: postgres
    environment:
      POSTGRES_DB: wall
      POSTGRES_USER: wall
      POSTGRES_PASSWORD: only-for-this-sample
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, wall]
      interval: 1s
      retries: 60

  # The replicas differ only in the port of their page, after which the sample names its nodes.
  node-1:
    <<: *node
    environment:
      <<: *environment
      SERVER_PORT: 8080
    ports:
      - 127.0.0.1:8080:8080

  node-2:
    <<: *node
    environment:
      <<: *environment
      SERVER_PORT: 8081
    ports:
      - 127.0.0.1:8081:8081
