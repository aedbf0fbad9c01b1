package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.FirstConnection;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Detects in-memory databases. They end with the process, and each node has its own.
 */
public final class VolatileDatabase {

    private static final Logger LOGGER = LogText.logger(VolatileDatabase.class);
    private static final Pattern IN_MEMORY = Pattern.compile("(?i)jdbc:h2:(file:)?(nio)?mem(FS|LZF)?:");

    private VolatileDatabase() {}

    /**
     * For a node that others can join. Throws an exception if nobody has configured its in-memory database, and
     * otherwise logs a warning.
     */
    public static void refuse(DataSource dataSource, boolean ofSpringBoot, Environment environment) {
        String url = FirstConnection.to(dataSource).url();

        if (ofSpringBoot && !StringUtils.hasText(environment.getProperty("spring.datasource.url"))) {
            throw new InvalidSupervisorSetupException(
                    "Other nodes can join this one, but no database is configured: Spring Boot uses one in"
                            + " memory, " + url + ", which ends with the process and which no other node sees.",
                    "Set spring.datasource.url to a database that all nodes reach. To try it out on one machine:"
                            + " jdbc:h2:file:./children;AUTO_SERVER=TRUE." + SetUpRules.OR_MEMORY);
        }
        LOGGER.warn(
                "The store of the supervisor is a database in memory, {}: it ends with the process, and other nodes do"
                        + " not see it. That is for tests only.",
                url);
    }

    static boolean isInMemory(String url) {
        return IN_MEMORY.matcher(url).lookingAt();
    }
}
