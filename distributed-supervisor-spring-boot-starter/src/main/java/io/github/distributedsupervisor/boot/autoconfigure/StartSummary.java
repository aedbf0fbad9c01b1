package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.jdbc.checks.DatabaseKind;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells at the start what the set-up of this node guarantees, and what it lacks for production.
 *
 * @param guarantees whole sentences
 * @param risks each with its remedy
 */
record StartSummary(List<String> guarantees, List<String> risks) {

    /** The summary has several lines, so its items are escaped one by one. */
    private static final Logger LOGGER = LoggerFactory.getLogger(StartSummary.class);

    private static final String ITEM = System.lineSeparator() + "  * ";

    /**
     * Describes a set-up.
     *
     * @param database null unless the database decides
     */
    static StartSummary of(SupervisorProperties properties, @Nullable DatabaseKind database) {
        StartSummary summary = new StartSummary(new ArrayList<>(), new ArrayList<>());
        if (database == null) {
            summary.addWithoutDatabase();
        } else {
            summary.addGuarantees(properties, database);
            summary.addRisks(database);
        }
        return summary;
    }

    /** @param defaults the values of a thread that has no tenant */
    void addTenant(String key, Set<Object> defaults) {
        guarantees.add("The context '" + key + "' names the tenant (tenant-key). Each tenant has its own entities, keys"
                + " and names, and code without a tenant reaches none of them."
                + defaults.stream()
                        .map(value -> " Its default '" + value + "' counts as no tenant.")
                        .collect(Collectors.joining()));
    }

    void log() {
        LOGGER.info("This set-up guarantees:{}", listOf(guarantees));
        if (!risks.isEmpty()) {
            LOGGER.warn("Before this set-up goes into production:{}", listOf(risks));
        }
    }

    private static String listOf(List<String> items) {
        return items.stream().map(item -> ITEM + LogText.of(item)).collect(Collectors.joining());
    }

    private void addGuarantees(SupervisorProperties properties, DatabaseKind database) {
        guarantees.add(
                switch (database) {
                    case H2_IN_MEMORY ->
                        "Each child runs once in this process, and keeps its saved state until the process ends.";
                    case H2, MYSQL, POSTGRESQL ->
                        "Each entity commits on one node at a time, and another replica takes it if that node fails. Each other child"
                                + " runs on at most one node, unless it has fastFailover. A @Durable one loses no answered call.";
                });
        guarantees.add(
                "Calls with @Once and durable messages take effect once, and transactional children commit with their SQL.");
        long millis = properties.callTimeoutOrDefault().toMillis();
        guarantees.add("A call waits up to " + (millis % 1_000 == 0 ? millis / 1_000 + " s" : millis + " ms")
                + " (call-timeout). Workers and the runs of jobs outlast an outage of the database for: "
                + properties.cluster().outageTolerance()
                + " (cluster.outage-tolerance). After a crash of all nodes, only"
                + " they wait just as long on a new machine.");
    }

    private void addRisks(DatabaseKind database) {
        if (database == DatabaseKind.H2_IN_MEMORY) {
            risks.add(
                    "H2 in memory loses all children when this process ends, and serves no second process."
                            + " Set spring.datasource.url to PostgreSQL, or for development to jdbc:h2:file:./children;AUTO_SERVER=TRUE.");
        } else if (database == DatabaseKind.H2) {
            risks.add("H2 is for development on one machine. Set spring.datasource.url to PostgreSQL.");
        }
    }

    private void addWithoutDatabase() {
        guarantees.add("Each child runs on at most one node, and only while a majority of the nodes reach each other.");
        guarantees.add("Saved states last until the last node stops.");
    }
}
