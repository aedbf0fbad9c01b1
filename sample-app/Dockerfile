# The sample application as an image: ./mvnw -pl sample-app -am -DskipTests package && docker build -t ticker-wall sample-app
# Any image with Java 17 or later will do: docker build --build-arg BASE_IMAGE=... (or tests/container-tests, -Dcontainers.base-image=...)
ARG BASE_IMAGE=eclipse-temurin:17-jre

FROM ${BASE_IMAGE} AS layers
WORKDIR /layers
COPY target/sample-app.jar sample-app.jar
RUN ["java", "-Djarmode=tools", "-jar", "sample-app.jar", "extract", "--layers", "--destination", "extracted"]

FROM ${BASE_IMAGE}
WORKDIR /application
# what changes least comes first
COPY --from=layers /layers/extracted/dependencies/ ./
COPY --from=layers /layers/extracted/spring-boot-loader/ ./
COPY --from=layers /layers/extracted/snapshot-dependencies/ ./
COPY --from=layers /layers/extracted/application/ ./
# by number, because no base image knows a name
USER 10001:10001
# all addresses of the container, instead of this machine only
ENV SERVER_ADDRESS=0.0.0.0 SERVER_PORT=8080
EXPOSE 8080 5701
# Containers cannot share the file of H2. The profile "database" is for PostgreSQL.
ENV SPRING_PROFILES_DEFAULT=no-database
# Other machines reach the console, so it only shows.
ENV MANAGEMENT_ENDPOINT_SUPERVISOR_ACCESS=read_only
# The buttons of the page do nothing for other machines, and a container sees its own host as one.
# -e TICKERWALL_OPENBUTTONS=true lets everybody who reaches port 8080 stop and kill nodes.
# Without a shell in between, so that SIGTERM reaches the application, whose children then move to other nodes.
# A process without memory must end: its node would stay a member that does nothing.
# Without MaxRAMPercentage, the heap gets only a quarter of the memory of the container.
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=60", "-XX:+ExitOnOutOfMemoryError", "-jar", "sample-app.jar"]
