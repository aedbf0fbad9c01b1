package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.util.List;

/**
 * The key of the rows of one supervisor.
 *
 * @param cluster the name of the cluster, without the suffix that Hazelcast's name has
 * @param supervisor the name of the supervisor
 */
public record Owner(String cluster, String supervisor) {

    /** Selects the rows. Its parameters are the cluster and the supervisor. */
    public static final String WHERE = " WHERE cluster_name = ? AND supervisor_name = ?";

    /** The parameters of {@link #WHERE}. */
    public List<String> key() {
        return List.of(cluster, supervisor);
    }
}
