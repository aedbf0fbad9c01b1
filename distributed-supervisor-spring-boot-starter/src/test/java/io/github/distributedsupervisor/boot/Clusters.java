package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Starts applications without a web server. */
public final class Clusters {

    /** The condition for a test that needs {@link #server}. */
    public static final String HAS_SERVER = "io.github.distributedsupervisor.boot.Clusters#hasServer";

    private Clusters() {}

    public static SupervisorCluster start(Class<?> application, int nodes, List<String> properties) {
        return withoutWeb(() -> SupervisorCluster.builder()
                .nodes(nodes)
                .classes(application)
                .properties(properties.toArray(String[]::new))
                .start());
    }

    /** Spring Boot reads this property before those of the cluster. */
    public static <T> T withoutWeb(Supplier<T> start) {
        String web = "spring.main.web-application-type";
        System.setProperty(web, "none");
        try {
            return start.get();
        } finally {
            System.clearProperty(web);
        }
    }

    /** Waits long enough for a busy machine. */
    public static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }

    public static List<String> h2() {
        return List.of("spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID()
                + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000;QUERY_CACHE_SIZE=64");
    }

    public static boolean hasServer() {
        return System.getProperty("postgresql.url") != null || System.getProperty("mariadb.url") != null;
    }

    /** The database of {@code .ci/postgresql}, or otherwise that of {@code .ci/mariadb}. */
    public static List<String> server() {
        return System.getProperty("postgresql.url") != null
                ? postgresql()
                : List.of(
                        "spring.datasource.url=" + System.getProperty("mariadb.url"),
                        "spring.datasource.username=root");
    }

    public static List<String> postgresql() {
        return List.of(
                "spring.datasource.url=" + System.getProperty("postgresql.url"), "spring.datasource.username=postgres");
    }
}
