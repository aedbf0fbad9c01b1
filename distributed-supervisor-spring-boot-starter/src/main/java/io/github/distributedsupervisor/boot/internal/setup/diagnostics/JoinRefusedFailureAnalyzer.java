package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import io.github.distributedsupervisor.boot.internal.setup.member.JoinRefusal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains why the running nodes refused this one. The most frequent reason is another version of Hazelcast. */
final class JoinRefusedFailureAnalyzer extends AbstractFailureAnalyzer<IllegalStateException> {

    private static final Pattern VERSIONS =
            Pattern.compile(".*version (\\S+) is not compatible with cluster version (\\S+).*", Pattern.DOTALL);

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, IllegalStateException cause) {
        String reason = JoinRefusal.last();
        if (reason == null) {
            return null;
        }
        Matcher versions = VERSIONS.matcher(reason);
        if (!versions.matches()) {
            return new FailureAnalysis(
                    "The nodes that run did not let this one join their cluster: " + reason,
                    "Give all nodes the same configuration of Hazelcast, or this one another cluster name"
                            + " (distributed-supervisor.cluster.name).",
                    cause);
        }
        return new FailureAnalysis(
                "This node has Hazelcast " + versions.group(1) + " and cannot join the nodes that run, which have "
                        + versions.group(2)
                        + ": the free edition of Hazelcast does not allow different minor versions in one cluster.",
                "Either keep the version of the others: <hazelcast.version>" + versions.group(2)
                        + ".0</hazelcast.version> in the properties of your pom.xml. Or stop all nodes before the first new one"
                        + " starts. Without a database, only declared children come back then, without their states.",
                cause);
    }
}
