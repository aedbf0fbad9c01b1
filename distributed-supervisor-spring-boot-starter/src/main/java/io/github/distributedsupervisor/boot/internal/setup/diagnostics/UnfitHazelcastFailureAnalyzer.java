package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.util.StringUtils;

/** Explains why the supervisor cannot use a Hazelcast instance, and what to change. */
public final class UnfitHazelcastFailureAnalyzer extends AbstractFailureAnalyzer<UnfitHazelcastException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, UnfitHazelcastException cause) {
        String description = StringUtils.capitalize(String.valueOf(cause.getMessage())) + ".";
        return new FailureAnalysis(description, actionFor(cause.reason()), cause);
    }

    public static String actionFor(Reason reason) {
        return switch (reason) {
            case CLIENT ->
                "Make this application a member: replace the client configuration (hazelcast-client.yaml, a ClientConfig"
                        + " bean or HazelcastConnectionDetails) by that of a member, or remove it to get one. To keep the"
                        + " client, set distributed-supervisor.enabled=false.";
            case LITE_MEMBER ->
                "Remove 'lite-member' from the Hazelcast configuration, or set distributed-supervisor.enabled=false on"
                        + " this node. Where a node is to reach children without taking any, leave it out of"
                        + " distributed-supervisor.nodes instead.";
            case LOSES_RECORDS ->
                "Remove the map from the configuration of Hazelcast: the supervisor configures it. Or remove eviction,"
                        + " time-to-live-seconds, max-idle-seconds and near-cache from that map, and give it a backup and the"
                        + " merge policy of the supervisor.";
            case OTHER_STORE ->
                "Use the same set-up, database or memory, on all nodes. To change it, stop all nodes first.";
            case UNKNOWN_SIZE ->
                "Set distributed-supervisor.min-nodes to a number above half of the replicas. Or give the application a"
                        + " database, and let that decide with distributed-supervisor.cluster.type=database.";
            case OPEN_PORT ->
                "Remove your own Hazelcast configuration, and change the starter's with a HazelcastConfigCustomizer. With"
                        + " a database, the nodes then use TLS without any setting; without one, set"
                        + " distributed-supervisor.cluster.ssl.bundle. If something else protects the port, set"
                        + " distributed-supervisor.cluster.ssl.enabled=false.";
            case FAILING_MERGES -> "Remove that property from the Hazelcast configuration and the system properties.";
            case NAME_IN_USE ->
                "Give each supervisor a name of its own: distributed-supervisor.name, and the key below"
                        + " distributed-supervisor.supervisors.";
        };
    }
}
