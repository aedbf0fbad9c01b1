package io.github.distributedsupervisor.compatibility.jpa;

import io.github.distributedsupervisor.test.SupervisorCluster;
import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class Shop {

    static final String POSTGRESQL = "postgresql.url";

    /** Two nodes with the recommended settings and new tables, on H2 unless there is a PostgreSQL. */
    static SupervisorCluster start() {
        String name = UUID.randomUUID().toString();
        String url = System.getProperty(POSTGRESQL);
        return SupervisorCluster.builder()
                .nodes(2)
                .classes(Shop.class)
                .properties(
                        "spring.datasource.url=" + (url != null ? url : "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1"),
                        "spring.datasource.username=postgres",
                        "spring.main.web-application-type=none",
                        "spring.datasource.hikari.pool-name=shop",
                        "spring.jpa.open-in-view=false",
                        "spring.jpa.hibernate.ddl-auto=update",
                        "distributed-supervisor.call-timeout=60s")
                .start();
    }
}
