package io.github.distributedsupervisor.boot.internal.setup;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The set-up that {@link SetUpRules} has chosen for an application.
 *
 * @param type {@code NETWORK} is the network set-up
 * @param reason completes the word "because"
 */
public record SetUp(ClusterType type, String reason) {

    /** Spring Boot calls an application without a name the same. */
    private static final String UNNAMED = "application";

    public boolean isDatabase() {
        return type == ClusterType.DATABASE;
    }

    /** False also for a training run, which must not connect. */
    public boolean opensDatabase() {
        return isDatabase() && !TrainingRun.isActive();
    }

    /**
     * Returns the key of a cluster's rows. It does not contain the user of the process, because a deployment under
     * another user would then begin a second cluster beside the first.
     */
    public static String nameInDatabase(SupervisorProperties.Cluster cluster, @Nullable String applicationName) {
        if (StringUtils.hasText(cluster.name())) {
            return cluster.name();
        }
        return StringUtils.hasText(applicationName) ? applicationName : UNNAMED;
    }

    @Override
    public String toString() {
        return (isDatabase() ? "database" : "memory") + ", because " + reason;
    }
}
