package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Notices a new job that may be a renamed one, while other nodes still run it under its old name. Used by one thread.
 */
final class RenamedJobs {

    private static final Logger LOGGER = LogText.logger(RenamedJobs.class);
    private static final String TYPE = "once-per-cluster:";

    /** Nodes that differ for longer are taken for different applications, and not for a deployment. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

    private final DistributedSupervisor supervisor;
    private final Set<String> ownTypes;
    private final Map<String, Wait> waits = new HashMap<>();

    private record Wait(List<String> oldNames, long sinceNanos) {}

    RenamedJobs(DistributedSupervisor supervisor, Collection<ChildSpec> declared) {
        this.supervisor = supervisor;
        this.ownTypes = declared.stream().map(ChildSpec::type).collect(Collectors.toSet());
    }

    static boolean isJob(ChildSpec spec) {
        return spec.type().startsWith(TYPE);
    }

    /** Whether the job must not start yet. Asks other nodes. */
    boolean mustWait(ChildSpec job) {
        String name = job.name().orElseThrow();
        try {
            Wait wait = waits.computeIfAbsent(name, this::firstLook);
            return System.nanoTime() - wait.sinceNanos() < LONGEST_WAIT.toNanos()
                    && wait.oldNames().stream().anyMatch(this::mayRun);
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot see whether the job '{}' runs under another name", name, e);
            return e instanceof SupervisorException;
        }
    }

    private Wait firstLook(String name) {
        List<String> foreign =
                supervisor.nodes().stream().allMatch(SupervisorNode::local) || mayRun(name) ? List.of() : foreignJobs();
        List<String> oldNames =
                foreign.stream().filter(other -> areAlike(name, other)).toList();
        if (!oldNames.isEmpty()) {
            LOGGER.warn(
                    "The job '{}' looks like a new name for {}, and waits until no node runs that, at most {} minutes. Give a job a fixed name to keep its schedule: @OncePerCluster(\"{}\"). If it is another job, give it a name without a dot.",
                    name,
                    oldNames,
                    LONGEST_WAIT.toMinutes(),
                    oldNames.get(0));
        } else if (!foreign.isEmpty()) {
            LOGGER.warn(
                    "The job '{}' is new, and other nodes run {}, which this node does not have. If it was renamed, it runs under both names until those nodes have stopped. Give it a fixed name: @OncePerCluster(\"{}\").",
                    name,
                    foreign,
                    foreign.get(0));
        }
        return new Wait(oldNames, System.nanoTime());
    }

    private List<String> foreignJobs() {
        return supervisor.operations().overview().children().byType().keySet().stream()
                .filter(type -> type.startsWith(TYPE) && !ownTypes.contains(type))
                .map(type -> type.substring(TYPE.length()))
                .filter(this::mayRun)
                .sorted()
                .toList();
    }

    private boolean mayRun(String job) {
        return supervisor
                .whereis(job)
                .filter(child -> child.status() != ChildStatus.WAITING && child.status() != ChildStatus.QUARANTINED)
                .isPresent();
    }

    /** Whether two names of the form {@code bean.method} have the bean or the method in common. */
    static boolean areAlike(String one, String other) {
        int dot = one.lastIndexOf('.');
        return dot > 0 && (other.startsWith(one.substring(0, dot + 1)) || other.endsWith(one.substring(dot)));
    }
}
